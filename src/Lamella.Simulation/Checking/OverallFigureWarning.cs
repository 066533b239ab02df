namespace Lamella.Simulation;

/// <summary>Warns before training that the totals may have too few test patients for the figure over all patients.</summary>
internal static class OverallFigureWarning
{
    /// <returns>Null if there are enough patients, or if the study has no totals, so that each hospital has a note of its own.</returns>
    public static string? Describe(StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites)
    {
        if (protocol.IsEvaluation)
            return null;
        if (sites.Count == 0 || sites.Any(site => site.Cohort is null))
            return null;
        var tested = sites.Where(site => site.Site.Role == SiteRole.Train).Select(site => site.Cohort!.Test).ToList();
        if (tested.TrueForAll(own => own.IsEmpty))
            return "The training hospitals have no test patients, so the report will have no figure over them and no verdict. "
                + "To test them, draft the study again with 'study new'.";

        if (FigureShortage.Find(protocol, tested, PatientGroup.Development) is not { } shortage)
            return null;
        var remedy = protocol.Task is MulticlassTask ? "Add patients, or merge classes with 'study new --positive'." : "Add patients.";
        return $"The figure over all patients may be withheld, because the training hospitals test {shortage}. {remedy}";
    }
}
