namespace Lamella.Federation;

/// <summary>The first round of a group's exact totals. They are withheld if one of its hospitals objects.</summary>
internal static class ExactVote
{
    public const string Name = "vote";

    /// <summary>
    /// The cells: hospitals with each objection; small hospitals' patients, in smallest cells; all hospitals; those that reach the
    /// smallest cell; and those whose exact table of outcomes has left before.
    /// </summary>
    private const int NoConsent = 0, Difference = 1, SmallCells = 2, Hospitals = 3, LargeHospitals = 4, Tabled = 5, Cells = 6;

    /// <summary>Shares that make up one smallest cell can add up to slightly less than 1.</summary>
    private const double WholeCell = 0.9995;

    /// <summary>Declares a group's vote. The cells come from <see cref="Cast"/>, since they depend on the order.</summary>
    public static Tally Declare(PatientGroup group) =>
        new(HeldOutTallies.PrefixOf(group) + Name, Round: 0, Cells, Noise: 0, Words: "", (_, _) => []) { Group = group };

    /// <param name="patients">Null if the hospital's approval does not cover the totals.</param>
    public static float[] Cast(ExactOrder? order, PatientGroup group, TalliedPatients? patients, int smallestCell)
    {
        if (FindOwnObjection(order, group, patients) is { } objection)
        {
            var refusal = new float[Cells];
            refusal[objection == ExactObjection.NoConsent ? NoConsent : Difference] = 1;
            return refusal;
        }

        // The reported number stays after a withdrawal, and would then overstate how well a small hospital is hidden.
        var cells = CountSize(patients!.ReportedCount, smallestCell);
        cells[Difference] = patients.Scored.Count < Math.Min(patients.ReportedCount, smallestCell) ? 1 : 0;
        cells[Tabled] = order!.Tabled.Contains(group) ? 1 : 0;
        return Array.ConvertAll(cells, cell => (float)cell);
    }

    /// <summary>Checks a passed vote against the hospital's own, since a dishonest partner could cancel an objection in the sum.</summary>
    public static void RequireOwnConsent(ExactOrder? order, PatientGroup group, TalliedPatients? patients, TallyTotals ofGroup)
    {
        var isRepeated = order is { IsPrimary: true } && order.Tabled.Contains(group) && AllowsTable(ofGroup);
        if (FindOwnObjection(order, group, patients) is null && !isRepeated)
            return;
        throw new LamellaException(ErrorCodes.SumInvalid, "The study asks for exact totals, to which this hospital does not agree.",
            "Tell the other hospitals, and ask the researcher to propose the study again.");
    }

    /// <summary>Gets whether a group has voted, and none of its hospitals objects.</summary>
    public static bool HasPassed(TallyTotals ofGroup) => ofGroup.Contains(Name) && FindObjection(ofGroup) is null;

    public static ExactObjection? FindObjection(TallyTotals ofGroup)
    {
        var vote = ofGroup[Name];
        if (vote[NoConsent] != 0)
            return ExactObjection.NoConsent;
        if (vote[Difference] != 0)
            return ExactObjection.Difference;
        return HasSmallHospitals(ofGroup) && Judge(vote) == SmallHospitalRisk.WithholdsTotals ? ExactObjection.SmallHospitals : null;
    }

    /// <summary>Gets whether the primary model may have its exact table. Two such tables could differ by one patient.</summary>
    public static bool AllowsTable(TallyTotals ofGroup) => ofGroup[Name].ElementAtOrDefault(Tabled) == 0;

    /// <summary>Gets whether the hospitals of a group must not sign figures of their own.</summary>
    public static bool WithholdsOwnFigures(TallyTotals ofGroup) =>
        HasPassed(ofGroup) && HasSmallHospitals(ofGroup) && Judge(ofGroup[Name]) == SmallHospitalRisk.WithholdsOwnFigures;

    public static bool HasSmallHospitals(TallyTotals ofGroup) =>
        ofGroup.Find(Name)?[SmallCells] > 0 && !HeldOutTallies.LeavesOutSmallHospitals(ofGroup);

    /// <summary>Predicts the vote of the hospitals whose patients enter a group's totals.</summary>
    public static SmallHospitalRisk Forecast(IEnumerable<int> patientsByHospital, int smallestCell) =>
        Judge(patientsByHospital.Select(patients => CountSize(patients, smallestCell)).Aggregate(new double[Cells], Vectors.Add));

    private static double[] CountSize(int patients, int smallestCell)
    {
        var cells = new double[Cells];
        cells[SmallCells] = patients < smallestCell ? (double)patients / smallestCell : 0;
        cells[Hospitals] = Math.Sign(patients);
        cells[LargeHospitals] = patients >= Math.Max(1, smallestCell) ? 1 : 0;
        return cells;
    }

    private static ExactObjection? FindOwnObjection(ExactOrder? order, PatientGroup group, TalliedPatients? patients)
    {
        if (order is not { Consents: true } || patients is null)
            return ExactObjection.NoConsent;

        // A hospital whose scores overflow is in some totals and not in others.
        return order.Exposed.Contains(group) || !patients.AllFinite ? ExactObjection.Difference : null;
    }

    /// <summary>
    /// The figures that larger hospitals sign give their numbers of events away, so exact totals leave those of the small ones. Without
    /// these figures, a larger hospital can still subtract its own part, so it takes two.
    /// </summary>
    private static SmallHospitalRisk Judge(IReadOnlyList<double> vote)
    {
        var hideEachOther = vote[SmallCells] >= WholeCell && vote[Hospitals] >= SecureAggregationSpec.UsualMinSites;
        if (vote[SmallCells] <= 0 || hideEachOther)
            return SmallHospitalRisk.None;
        return vote.ElementAtOrDefault(LargeHospitals) >= 2 ? SmallHospitalRisk.WithholdsOwnFigures : SmallHospitalRisk.WithholdsTotals;
    }
}

/// <summary>What a group gives up, so that subtraction does not expose its hospitals below the smallest cell.</summary>
internal enum SmallHospitalRisk
{
    None,
    WithholdsOwnFigures,
    WithholdsTotals,
}
