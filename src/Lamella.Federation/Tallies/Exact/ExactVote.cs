namespace Lamella.Federation;

/// <summary>The first round of a tally that may be exact. A group's later totals are exact if none of its hospitals objects.</summary>
internal static class ExactVote
{
    public const string Name = "vote";

    /// <summary>The cells: hospitals with each objection, small hospitals' patients in smallest cells, and all hospitals.</summary>
    private const int NoConsent = 0, Difference = 1, SmallCells = 2, Hospitals = 3;

    /// <summary>Shares that make up one smallest cell can add up to slightly less than 1.</summary>
    private const double WholeCell = 0.9995;

    /// <summary>Declares a group's vote. The cells come from <see cref="Cast"/>, since they depend on the order.</summary>
    public static Tally Declare(PatientGroup group) =>
        new(HeldOutTallies.PrefixOf(group) + Name, Round: 0, Cells: Hospitals + 1, Noise: 0, Words: "", (_, _) => [])
        {
            Group = group,
            IsVote = true,
        };

    /// <param name="patients">Null if the hospital adds only noise.</param>
    public static float[] Cast(ExactOrder? order, PatientGroup group, TalliedPatients? patients, int smallestCell)
    {
        var cells = new float[Hospitals + 1];
        if (FindOwnObjection(order, group, patients) is { } objection)
        {
            cells[objection == ExactObjection.NoConsent ? NoConsent : Difference] = 1;
            return cells;
        }

        var count = patients!.ReportedCount;

        // The reported number stays after a withdrawal, and would then overstate how well a small hospital is hidden.
        cells[Difference] = patients.Scored.Count < Math.Min(count, smallestCell) ? 1 : 0;
        cells[SmallCells] = count < smallestCell ? (float)count / smallestCell : 0;
        cells[Hospitals] = Math.Sign(count);
        return cells;
    }

    /// <summary>Checks an exact vote against the hospital's own, since a dishonest partner could cancel an objection in the sum.</summary>
    public static void RequireOwnConsent(ExactOrder? order, PatientGroup group, TalliedPatients? patients)
    {
        if (FindOwnObjection(order, group, patients) is null)
            return;

        throw new LamellaException(ErrorCodes.SumInvalid, "The study asks for exact totals, to which this hospital does not agree.",
            "Tell the other hospitals, and ask the researcher to propose the study again.");
    }

    /// <summary>Reads a group's vote from the totals of all groups; null if its totals are exact.</summary>
    public static ExactObjection? FindObjection(ImmutableArray<TallyTotal> totals, PatientGroup group) =>
        FindObjection(new TallyTotals(totals).Below(HeldOutTallies.PrefixOf(group)));

    public static ExactObjection? FindObjection(TallyTotals ofGroup)
    {
        var vote = ofGroup[Name];
        if (vote[NoConsent] != 0)
            return ExactObjection.NoConsent;
        if (vote[Difference] != 0)
            return ExactObjection.Difference;
        if (!HasSmallHospitals(ofGroup))
            return null;
        return AreExposed(vote[SmallCells], (int)vote[Hospitals]) ? ExactObjection.SmallHospitals : null;
    }

    public static bool HasSmallHospitals(TallyTotals ofGroup) =>
        ofGroup[Name][SmallCells] > 0 && !HeldOutTallies.LeavesOutSmallHospitals(ofGroup);

    /// <summary>Predicts <see cref="ExactObjection.SmallHospitals"/> for the hospitals whose patients enter a group's totals.</summary>
    public static bool ExposesSmallHospitals(IReadOnlyList<int> patientsByHospital, int smallestCell)
    {
        var smallCells = patientsByHospital.Where(patients => patients < smallestCell).Sum(patients => (double)patients / smallestCell);
        return AreExposed(smallCells, patientsByHospital.Count(patients => patients > 0));
    }

    private static ExactObjection? FindOwnObjection(ExactOrder? order, PatientGroup group, TalliedPatients? patients)
    {
        if (order is not { Consents: true } || patients is null)
            return ExactObjection.NoConsent;

        // A hospital whose scores overflow is in some totals and not in others.
        return order.Exposed.Contains(group) || !patients.AllFinite ? ExactObjection.Difference : null;
    }

    /// <summary>
    /// The figures that larger hospitals sign give their numbers of events away, so exact totals leave those of the small ones. Of two
    /// hospitals, each can also subtract its own part.
    /// </summary>
    private static bool AreExposed(double smallCells, int hospitals) =>
        smallCells > 0 && (smallCells < WholeCell || hospitals < SecureAggregationSpec.UsualMinSites);
}
