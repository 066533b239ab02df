namespace Lamella.Evidence;

/// <summary>How a study scaled its inputs.</summary>
/// <param name="Numbers">Scale of the clinical numbers, in the order of the protocol; null: not scaled.</param>
/// <param name="Bags">
/// Scale of the features of tiles, or of the statistics that pool them, without <see cref="TileStatistic.Share"/>; null: not scaled.
/// </param>
internal sealed record InputScales(Standardiser? Numbers, Standardiser? Bags)
{
    /// <summary>
    /// Gets the scales that a study's protocol and totals tell. Those from each hospital's own patients stay there, and are null.
    /// </summary>
    /// <param name="totals">The sums over all sites; null in a study without.</param>
    public static InputScales FromTotals(StudyProtocol protocol, ColumnSums? totals)
    {
        var numbers = protocol.Inputs.Standardise == Standardisation.Federated ? CovariateLayout.Numbers(protocol).Length : 0;
        var declared = CovariateLayout.Numbers(protocol).Select(name => protocol.Dictionary.First(v => v.Name == name)).ToList();
        return new InputScales(
            protocol.Inputs.Standardise switch
            {
                Standardisation.Federated => Standardiser.FromSums([totals!.Slice(..numbers)]),
                Standardisation.Declared => new Standardiser([.. declared.Select(v => v.Typical!.Value)],
                    [.. declared.Select(v => v.Spread!.Value)]),
                _ => null,
            },
            protocol.Inputs.Bags is { UsesSums: true } bags ? bags.GetScale(totals!.Slice(numbers..)) : null);
    }

    /// <summary>Gets whether each hospital scaled some inputs by its own patients.</summary>
    public static bool AreOfEachSite(StudyProtocol protocol) => protocol.Inputs.Bags?.Standardise is Standardisation.Site
        || (protocol.Inputs.Standardise is Standardisation.Site && CovariateLayout.Numbers(protocol).Length > 0);

    /// <summary>Gets the scale of each clinical column, which leaves codes as they are; null: not scaled.</summary>
    public Standardiser? GetCovariateScale(StudyProtocol protocol)
    {
        if (Numbers is null)
            return null;
        var numbers = CovariateLayout.Numbers(protocol);
        int[] places = [.. CovariateLayout.Columns(protocol).Select(c => numbers.IndexOf(c))];
        return new Standardiser([.. places.Select(i => i < 0 ? 0 : Numbers.Mean[i])],
            [.. places.Select(i => i < 0 ? 1 : Numbers.Deviation[i])]);
    }

    /// <summary>Checks that there is a scale for all that a study scales.</summary>
    /// <exception cref="ArgumentException">A scale is missing or has another number of columns.</exception>
    internal void Validate(StudyProtocol protocol)
    {
        Validate(Numbers, protocol.Inputs.Standardise != Standardisation.None, CovariateLayout.Numbers(protocol).Length, nameof(Numbers));
        Validate(Bags, protocol.Inputs.Bags?.Standardise is not null, protocol.Inputs.Bags?.SummedWidth ?? 0, nameof(Bags));
    }

    private static void Validate(Standardiser? scale, bool isScaled, int columns, string name)
    {
        if (scale is null ? isScaled && columns > 0 : scale.Mean.Length != columns)
            throw new ArgumentException($"The scale has {scale?.Mean.Length ?? 0} columns, but the study has {columns}.", name);
    }
}
