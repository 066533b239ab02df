namespace Lamella.Learning;

/// <summary>A bag that also gives the unscaled statistics of its tiles, which an <see cref="AveragedRegression"/> reads.</summary>
internal interface IDescribedBag : IBagSource
{
    ReadOnlyMemory<float> Describe();

    /// <summary>Gets the statistics without each tile, one after the other. The bag needs two tiles.</summary>
    IEnumerable<float[]> DescribeWithoutEach();
}
