namespace Lamella.Federation;

/// <summary>Tallies a life table of two risk groups at three fixed times. The training patients' mean score divides the groups.</summary>
internal sealed class PrivateSurvival(StudyProtocol model)
{
    public const int Groups = 2;
    public const string TableName = "life-table";

    private const int Intervals = 4;
    private const string CutName = "risk-cut", Words = "the survival of two risk groups";

    /// <summary>The usual log hazard in one typical time, and the distance from it up to which a score counts for the mean.</summary>
    private const double UsualScore = -1, MaxDistance = 3;

    /// <summary>Gets the ends of all intervals but the last, which is open.</summary>
    public ImmutableArray<double> Times { get; } = RiskGroups.GetUsualTimes(TallyPlan.ScaleOf(model), Intervals)[..^1];

    /// <summary>
    /// Finds the score at which the group of high risk begins; null unless the training patients have summed it privately.
    /// </summary>
    /// <param name="all">The totals of all groups.</param>
    public static double? FindCut(TallyTotals all)
    {
        var training = PrivateTally.Select(all, PatientGroup.Development);
        if (!training.Contains(CutName))
            return null;

        var mean = Math.Clamp(training[CutName][0] / PrivateTally.ReadOutcomes(training).Sum(), -1, 1);
        return Math.Round(UsualScore + (MaxDistance * mean), 2);
    }

    /// <summary>Reads a risk group's patients in each interval. Noise can make the counts negative.</summary>
    public static LifeCounts ReadCounts(TallyTotals totals, int group)
    {
        var pairs = totals[TableName].Slice(group * Intervals * 2, Intervals * 2).Chunk(2);
        return new LifeCounts([.. pairs.Select(pair => (pair[0], pair[1]))], Missed: [.. new double[Intervals - 1]]);
    }

    /// <summary>Declares the sum of the training patients.</summary>
    public static ReportSum DeclareCut(double share) => new(CutName, Round: 0, Cells: 1, share, Words)
    {
        Open = _ => patient => [(patient.Predicted[0] - UsualScore) / MaxDistance],
    };

    /// <summary>Declares the sum of a held-out group.</summary>
    public ReportSum DeclareTable(double share) => new(TableName, Round: 1, Groups * Intervals * 2, share, Words)
    {
        Open = totals =>
        {
            var cut = FindCut(totals.Development!);
            return patient =>
            {
                // Without such a cut-off, the patients are cut at their own centre.
                var group = (cut is null ? patient.Model[0] >= 0 : patient.Predicted[0] >= cut) ? 1 : 0;
                var interval = Times.Count(end => patient.Time > (float)end);
                return Vectors.Indicate(Groups * Intervals * 2, (2 * ((group * Intervals) + interval)) + patient.Outcome);
            };
        },
    };
}
