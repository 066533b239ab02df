namespace Lamella.Evidence;

/// <summary>
/// Complementary suppression by hospital. A group's total, less the hospitals that are shown, describes those that are withheld. Where
/// that remainder would give a small count away, the smallest other hospital is withheld too.
/// </summary>
internal sealed class HospitalRule(StudyCounts study)
{
    private readonly int smallestCell = study.SmallestCell;

    /// <summary>Gets whether the sum of some small counts is small too, or leaves only one value for each.</summary>
    public static bool RevealsParts(int sum, int parts, int smallestCell) =>
        sum > 0 && (sum < smallestCell || sum == parts || sum == parts * (smallestCell - 1));

    public Withholding Apply(Withholding withholding)
    {
        foreach (var group in study.Groups)
            withholding = HideOutcomes(group, HideSizes(group, withholding));
        return withholding;
    }

    private Withholding HideSizes(GroupCounts group, Withholding withholding)
    {
        var tiny = group.Hospitals.Where(hospital => ShownCount.IsSmall(hospital.Patients, smallestCell));
        var result = withholding.AddSizes(tiny.Select(hospital => hospital.Site), study);
        result = result with { UncountedPatients = result.UncountedPatients + group.UnhiddenPatients };

        var members = group.Hospitals.Where(hospital => hospital.IsInTotals && hospital.Patients > 0).ToList();
        var shown = members.FindAll(hospital => !result.Sizes.Contains(hospital.Site));
        var remainder = group.Patients - shown.Sum(hospital => hospital.Patients);
        if (!RevealsParts(remainder, members.Count - shown.Count, smallestCell))
            return result;

        // A hospital that has no figure anyway loses least.
        if (shown.MinBy(hospital => (hospital.HasFigure, hospital.Patients)) is not { } partner)
            return result with { UncountedPatients = result.UncountedPatients + remainder };

        // A figure shows that its hospital reaches the smallest cell, which can leave it only one size.
        result = result.AddSizes([partner.Site], study);
        return partner.Patients == smallestCell ? result.AddFigures([partner.Site]) : result;
    }

    private Withholding HideOutcomes(GroupCounts group, Withholding withholding)
    {
        var result = withholding.AddFigures(group.Hospitals.Where(hospital => hospital.IsSmall).Select(hospital => hospital.Site));
        var large = group.Hospitals.Where(hospital => hospital is { IsInTotals: true, HasFigure: true, Outcomes.IsEmpty: false }).ToList();

        // A hospital with a figure reaches the smallest cell in each outcome, so one of them hides all small ones.
        var hasPartner = large.Exists(hospital => result.Outcomes.Contains(hospital.Site));
        var hasTotal = !result.Hides(group.Group, CountKind.Outcomes);
        if (large.Count == 0 || hasPartner || !hasTotal || !RemainderReveals(group, large))
            return result;
        if (study.FiguresShowOutcomes)
            return result.AddFigures([large.MinBy(hospital => hospital.Patients)!.Site]);

        // The figures can stay. They show who is small, so one partner's counts would be too little cover.
        return result with { Outcomes = result.Outcomes.Union(large.Select(hospital => hospital.Site)) };
    }

    private bool RemainderReveals(GroupCounts group, List<HospitalCounts> shown)
    {
        if (group.Outcomes is null || group.Patients <= shown.Sum(hospital => hospital.Patients))
            return false;

        // Noise can lift the remainder of a single small hospital above the smallest cell, but hardly hides it.
        var small = group.Hospitals.Where(hospital => hospital is { IsInTotals: true, IsSmall: true, Patients: > 0 }).ToList();
        if (small is [var only] && group.Patients == only.Patients + shown.Sum(hospital => hospital.Patients))
            return true;

        foreach (var (outcome, total) in group.Outcomes.Index())
        {
            var fewest = total - shown.Sum(hospital => hospital.Outcomes[outcome].High);
            var most = total - shown.Sum(hospital => hospital.Outcomes[outcome].Low);
            if (fewest < smallestCell || small.Exists(hospital => IsDetermined(hospital, small, new ShownCount(fewest, most))))
                return true;
        }

        return false;
    }

    /// <summary>Gets whether a sum over the small hospitals can leave only one count for one of them.</summary>
    private bool IsDetermined(HospitalCounts hospital, List<HospitalCounts> small, ShownCount sum)
    {
        HashSet<int> sumsOfOthers = [0];
        foreach (var other in small.Where(other => other.Site != hospital.Site))
            sumsOfOthers = [.. ListPossible(other).SelectMany(count => sumsOfOthers.Select(rest => count + rest))];

        var sums = Enumerable.Range(sum.Low, sum.High - sum.Low + 1);
        return sums.Any(total => ListPossible(hospital).Count(count => sumsOfOthers.Contains(total - count)) == 1);
    }

    /// <summary>A small hospital has only a few patients with an outcome, or only a few without it.</summary>
    private IEnumerable<int> ListPossible(HospitalCounts small) =>
        Enumerable.Range(0, small.Patients + 1).Where(count => Math.Min(count, small.Patients - count) < smallestCell);
}
