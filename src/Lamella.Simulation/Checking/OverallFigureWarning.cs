namespace Lamella.Simulation;

/// <summary>Warns before training that the totals may have too few test patients for the figure over all patients.</summary>
internal static class OverallFigureWarning
{
    /// <summary>
    /// A figure needs the minimum cell plus one standard deviation of a count's noise, and that noise can also lower the count. These
    /// margins are rough, in patients. Differential privacy has more noise, and so do events, which are counted in five intervals of time.
    /// </summary>
    private const int UsualMargin = 8, NoisyMargin = 25;

    /// <returns>Null if there are enough patients, or if the study has no totals, so that each hospital has a note of its own.</returns>
    public static string? Describe(StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites)
    {
        if (!protocol.Plan.HasTotals || sites.Count == 0 || sites.Any(site => site.Cohort is null))
            return null;
        var tested = sites.Where(site => site.Site.Role == SiteRole.Train).SelectMany(site => site.Cohort!.Test).ToList();
        if (tested.Count == 0)
            return "The training hospitals have no test patients, so the report will have no figure over them and no verdict. "
                + "To test them in folds, remove the split column, and name the testing hospitals with 'study new --external'.";

        var task = protocol.Task;
        var outcomes = new ScoredPatients([.. tested.Select(p => p.OutcomeValue)], new float[tested.Count * task.Outputs], task.Outputs);
        var needed = protocol.Reporting.MinimumCell + (protocol.Plan.CoversTests || task is SurvivalTask ? NoisyMargin : UsualMargin);
        if (DescribeShortage(task, outcomes, needed) is not { } shortage)
            return null;
        var remedy = task is MulticlassTask ? "Add patients, or merge classes with 'study new --positive'." : "Add patients.";
        return $"The figure over all patients may be withheld, because the training hospitals test {shortage}. {remedy}";
    }

    private static string? DescribeShortage(TaskSpec task, ScoredPatients patients, int needed)
    {
        if (task is not SurvivalTask)
            return MinimumCell.GetSuppressionReason(task, patients, needed);

        // A C-index needs no censored patients.
        var events = patients.Outcome.Count(outcome => outcome == 1);
        return events < needed ? $"fewer than {needed} patients with the event" : null;
    }
}
