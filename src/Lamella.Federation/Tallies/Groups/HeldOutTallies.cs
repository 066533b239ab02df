namespace Lamella.Federation;

/// <summary>
/// Takes a model's tallies again for a held-out group. They start in a later round, when the group's size is known, because the totals of
/// a few patients would describe each of them.
/// </summary>
internal sealed class HeldOutTallies(StudyProtocol model, PatientGroup group)
{
    private const string SizeName = "size";

    private readonly string prefix = PrefixOf(group);
    /// <summary>Gets how the names of a group's totals begin.</summary>
    public static string PrefixOf(PatientGroup group) => group == PatientGroup.Development ? "" : $"{ScopeNames.Of(group)}:";

    /// <summary>Gets whether a group's totals lack the hospitals below the smallest cell.</summary>
    public static bool LeavesOutSmallHospitals(TallyTotals ofGroup) => ofGroup.Contains(SizeName) && !HidesSmallHospitals(ofGroup);

    /// <summary>Reads the patients and hospitals in a group's totals. Both are exact.</summary>
    public static (int Patients, int Hospitals) ReadSize(TallyTotals ofGroup)
    {
        var first = HidesSmallHospitals(ofGroup) ? 0 : 2;
        return ((int)ofGroup[SizeName][first], (int)ofGroup[SizeName][first + 1]);
    }

    /// <summary>Counts a group's patients, including those of hospitals that are too small to be in its other totals.</summary>
    public static int CountAll(TallyTotals ofGroup) => (int)ofGroup[SizeName][0];

    /// <summary>Gets whether any of a group's hospitals has patients, but fewer than the smallest cell.</summary>
    public static bool HasSmallHospitals(TallyTotals ofGroup) => ofGroup[SizeName][1] > ofGroup[SizeName][3];

    public IEnumerable<Tally> Declare(IEnumerable<Tally> tallies, int firstRound = 1)
    {
        yield return new Tally(prefix + SizeName, Round: 0, Cells: 4, Noise: 0, Words: "", CountSize) { Group = group };
        foreach (var tally in tallies)
        {
            yield return tally with
            {
                Name = prefix + tally.Name,
                Round = tally.Round + firstRound,
                Group = group,
                Sum = (patients, earlier) => SumIfLargeEnough(tally, patients, Select(earlier)),
            };
        }
    }

    /// <summary>Selects the group's totals, under the names that they have in any group.</summary>
    public TallyTotals Select(TallyTotals totals) => totals.Below(prefix);

    /// <summary>Of two hospitals, each can subtract its own part and read the other's.</summary>
    private static bool HidesSmallHospitals(TallyTotals ofGroup) => ofGroup[SizeName][1] >= SecureAggregationSpec.UsualMinSites;

    private bool IsSmall(TalliedPatients patients) => patients.ReportedCount < model.Reporting.MinimumCell;

    /// <summary>Counts patients and hospitals: first all, and then those of hospitals that reach the smallest cell.</summary>
    private double[] CountSize(TalliedPatients patients, TallyTotals earlier)
    {
        double[] size = [patients.ReportedCount, patients.ReportedCount > 0 ? 1 : 0];
        return IsSmall(patients) ? [.. size, 0, 0] : [.. size, .. size];
    }

    private double[] SumIfLargeEnough(Tally tally, TalliedPatients patients, TallyTotals ofGroup)
    {
        var size = ReadSize(ofGroup);
        var isExposed = IsSmall(patients) && !HidesSmallHospitals(ofGroup);
        if (size.Patients < Tally.MinGroup || isExposed || patients.Scored.Count == 0)
            return new double[tally.Cells];
        return tally.Sum(patients with { IsAlone = size.Hospitals == 1 }, ofGroup);
    }
}
