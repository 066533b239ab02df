namespace Lamella.Evidence;

/// <summary>Reads the flow of a group's patients and slides.</summary>
/// <param name="smallestCell">Counts below it are hidden.</param>
internal sealed class FlowReader(GroupEstimates group, int smallestCell)
{
    public FlowCounts Read()
    {
        var (included, excluded) = group.Plan.Cohort.ReadFlow(group.Totals);
        var isEachTested = group.IsHeldOut || group.Model.Split is CrossValidation;
        return new FlowCounts(
            Hospitals: group.Hospitals,
            Analysed: isEachTested ? group.Patients : Math.Round(included),
            Tested: group.Patients,
            IsExact: group.IsCountExact,
            Excluded: [.. excluded.Select(reason => new ExcludedCount(reason.Reason, HideSmall(reason.Patients)))],
            CountNoise: 0)
        {
            Slides = group.Plan.Cohort.ReadSlides(group.Totals)?.ToImmutableSortedDictionary(use => use.Key, use => HideSmall(use.Value)),
            Corrections = ReadCorrections(),
        };
    }

    private double? HideSmall(double count) => smallestCell > 1 && ShownCount.IsSmall(count, smallestCell) ? null : count;

    private CorrectedSlides? ReadCorrections()
    {
        if (!CorrectionCounts.IsDeclared(group.Model))
            return null;

        var (excluded, outlined) = CorrectionCounts.Read(group.Totals);
        return new CorrectedSlides(HideSmall(excluded), HideSmall(outlined));
    }
}
