namespace Lamella.Federation;

/// <summary>Validates sites' scores: one for each run and arm, after the run, and within the site's approval.</summary>
internal static class ScoreRules
{
    /// <summary>Tolerance for rounding at the limits of a metric.</summary>
    private const double Rounding = 1e-9;

    /// <summary>Validates a score: returns the reason to reject it, or null.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetRejectionReason(RunState run, StudyState study, SiteState site, ModelScored e, long time)
    {
        if (study.GetScoringBlockingReason(site, time) is { } reason)
            return reason;
        if (!run.IsScorable)
            return "the run has not finished";
        if (run.ScoreOf(e.Site, e.Arm) is not null)
            return "the site has already scored it";
        if (e.Arm != ArmNames.Federated && !study.TrainingSites.Contains(e.Site))
            return "the site trains no model of its own";
        if (e.Arm == ArmNames.FineTuned || e is not { Difference: null, OverClinical: null, Calibration: null, Tally: null })
            return "the study does not ask for it";
        if (e.Arm == ArmNames.Federated && e.Model != run.Model)
            return "it is not the run's model";
        if (study.Plan.HasGuarantee(e.Site) && (e.Patients > 0 || e.Withheld.Length == 0))
            return "the study's guarantee allows no exact figures";
        return ValidatePatientCount(study.Protocol.Reporting.MinimumCell, e) ?? ValidateMetrics(study.Protocol.Task, e);
    }

    public static bool IsInRange(ScoredMetric metric) =>
        Within(metric.Name, metric.Value) && Within(metric.Name, metric.Low) && Within(metric.Name, metric.High);

    /// <summary>Rejects counts of patients below the smallest cell.</summary>
    private static string? ValidatePatientCount(int minimumCell, ModelScored e) =>
        e.Patients > FederationState.MaxPatients ? "the number of patients is too high"
        : e.Patients >= Math.Max(1, minimumCell) || (e.Patients == 0 && e.Withheld.Length > 0) ? null
        : "the number of patients is below the smallest cell and must not be disclosed";

    private static string? ValidateMetrics(TaskSpec task, ModelScored e)
    {
        if (e.Withheld.Length > 0)
            return e.Metrics.IsEmpty ? null : "it contains metrics that it calls withheld";
        if (!e.Metrics.Select(m => m.Name).SequenceEqual(MetricSet.For(task).Metrics.Select(m => m.Name)))
            return "the metrics are not those of the study's task, in their order";
        return e.Metrics.FirstOrDefault(m => !IsInRange(m)) is { } wrong
            ? $"the value of {wrong.Name} is out of range"
            : null;
    }

    private static bool Within(string name, double? value)
    {
        var (least, greatest) = MetricNames.Range(name);
        return value is null || (value >= least - Rounding && value <= greatest + Rounding);
    }
}
