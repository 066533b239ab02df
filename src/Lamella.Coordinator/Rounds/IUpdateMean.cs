namespace Lamella.Coordinator;

/// <summary>The updates of a round as one, slice by slice.</summary>
internal interface IUpdateMean : IDisposable
{
    /// <summary>Gets the next slice of the combined delta, and of the control if there is one; valid until the next call.</summary>
    (ReadOnlyMemory<double> Delta, ReadOnlyMemory<double> Control) Next(int count);
}
