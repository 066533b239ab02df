namespace Lamella.Site;

/// <summary>
/// Decides whether further exact totals may leave. Two totals that differ by one patient give her record, so their patients must be the
/// same, or differ by at least the smallest cell.
/// </summary>
internal static class ReleaseComparer
{
    /// <summary>Lists the hospital's groups whose totals would expose a few patients, each with the name of an earlier study.</summary>
    /// <param name="asked">The hospital's groups in one attempt of a study.</param>
    public static IEnumerable<(PatientGroup Group, string Study)> ListConflicts(
        IReadOnlyList<ExactRelease> asked, IReadOnlyList<ExactRelease> released)
    {
        // Anybody can add up a study's groups, and compare that sum.
        var others = released.Where(release => asked.All(group => group.Study != release.Study)).ToList();
        var attempts = others.GroupBy(release => (release.Study, release.Attempt)).Where(groups => groups.Count() > 1);
        others.AddRange([.. attempts.Select(AddUp)]);
        var whole = asked.Count > 1 ? AddUp(asked) : null;

        foreach (var group in asked)
        {
            var own = released.Where(release => release.Study == group.Study && release.Patients.Group == group.Patients.Group).ToList();
            if (own.Exists(earlier => Exposes(group, earlier)))
                yield return (group.Patients.Group, group.Name);

            // What has left stays allowed, whatever other studies have released since.
            if (own.Exists(group.IsSameTally))
                continue;
            foreach (var earlier in others.Where(earlier => Exposes(group, earlier) || (whole is not null && Exposes(whole, earlier))))
                yield return (group.Patients.Group, earlier.Name);
        }
    }

    private static bool Exposes(ExactRelease asked, ExactRelease earlier)
    {
        var cell = Math.Max(asked.SmallestCell, earlier.SmallestCell);
        bool IsFew(int patients) => patients > 0 && patients < cell;

        var differences = asked.Patients.CountDifferences(earlier.Patients).ToList();
        if (differences.Exists(IsFew))
            return true;
        if (differences.Min() > 0 || asked.Patients.Names.IsEmpty)
            return false;

        // A hospital that has left cannot object, so those that stay do it. Large ones do not hide it, because they sign figures.
        var changed = ListChanged(asked, earlier);
        return changed.Exists(hospital => hospital.FewPatients is null) || IsFew(changed.Sum(hospital => hospital.FewPatients ?? 0));
    }

    /// <summary>Lists the hospitals that are in only one of two totals.</summary>
    private static List<CountedHospital> ListChanged(ExactRelease one, ExactRelease other)
    {
        var staying = one.Hospitals.Select(hospital => hospital.Site).Intersect(other.Hospitals.Select(hospital => hospital.Site)).ToList();
        return [.. one.Hospitals.Concat(other.Hospitals).Where(hospital => !staying.Contains(hospital.Site))];
    }

    private static ExactRelease AddUp(IEnumerable<ExactRelease> groups) => groups.Aggregate((sum, group) =>
        sum with { Patients = sum.Patients.Add(group.Patients), Hospitals = sum.Hospitals.AddRange(group.Hospitals) });
}
