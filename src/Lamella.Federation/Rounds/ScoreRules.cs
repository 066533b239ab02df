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
        if (e.Arm == ArmNames.FineTuned && study.Protocol.Baselines.FineTuned is not true)
            return "the study does not ask for it";
        if (e.Arm == ArmNames.Federated && e.Model != run.Model)
            return "it is not the run's model";
        if (study.Plan.Recipe.WithholdsScores(study.TrainingSites.Contains(e.Site)) && (e.Patients > 0 || e.Withheld.Length == 0))
            return "the study's guarantee allows no exact figures";
        if (e.OverClinical is { } gain && (e.Arm != ArmNames.Federated || e.Withheld.Length > 0 || !gain.Fits(study.Protocol)
            || study.Protocol.ClinicalBaselineOf(e.Run.Strategy) is null))
            return "its difference from the clinical model does not fit the study";
        if (e.Tally is { } totals && (e.Arm != ArmNames.Federated || !TallyRules.IsAskedAlone(study, run, e.Site, time)
            || !TallyPlan.Fits(study.Plan[e.Run.Strategy].Tally!.ListAlone(study.TrainingSites.Contains(e.Site)), totals)))
            return "its totals do not fit the study";
        return ValidatePatientCount(study.Protocol.Reporting.MinimumCell, e) ?? ValidateMetrics(study.Protocol.Task, e)
            ?? (e.Difference is not { } difference
                || (e.Arm == ArmNames.Federated && e.Withheld.Length == 0 && difference.Fits(study.Protocol))
                ? null : "its difference does not fit the study")
            ?? (e.Calibration is not { } calibration ? null
                : !study.ApprovalOf(e.Site, time)!.Metrics.Contains(SiteMetrics.TestCalibration) ? "its calibration is not approved"
                : e.Arm == ArmNames.Federated && e.Withheld.Length == 0 && calibration.Fits(study.Protocol, e.Run.Seed) ? null
                : "its calibration does not fit the study");
    }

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
        return e.Metrics.FirstOrDefault(m => !Within(m.Name, m.Value) || !Within(m.Name, m.Low) || !Within(m.Name, m.High)) is { } wrong
            ? $"the value of {wrong.Name} is out of range"
            : null;
    }

    private static bool Within(string name, double? value)
    {
        var (least, greatest) = MetricNames.Range(name);
        return value is null || (value >= least - Rounding && value <= greatest + Rounding);
    }
}
