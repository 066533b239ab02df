namespace Lamella.Evidence;

/// <summary>Says why a study has no figures: its totals are pending, or will never arrive.</summary>
internal static class StatusFindings
{
    private static readonly string[] OpenStatuses =
        [.. new[] { RunStatus.Queued, RunStatus.Running, RunStatus.Waiting }.Select(StatusText.ToCode)];

    public static ReportFindings Add(ReportFindings record, ReportModel model)
    {
        var status = Describe(model);
        var overall = new ReportedFigure(FigureKind.Overall, Method: "") { Absence = status.Sentences[0] };
        return record with { Figures = [overall], Accuracy = status };
    }

    private static ReportAnswer Describe(ReportModel model)
    {
        const string NoResults = "This study has no results over all hospitals.";
        const string Remedy = "To get them, propose the study again under another name.";
        if (model.Tally is not null)
        {
            var needed = ReportFormat.Count(TallyRules.GetMinContributors(model.Protocol), "hospital");
            return Answer(NoResults, $"The totals need {needed} whose approval allows \u201C{SiteMetrics.Analyses}\u201D.", Remedy);
        }

        if (model.Course.Endings.IsEmpty || model.Course.Endings.Any(run => OpenStatuses.Contains(run.Status)))
        {
            return Answer("This study has no results yet.", "The hospitals have not added up their totals yet.",
                "Get the report again when the study has ended.");
        }

        return Answer(NoResults, "It ended before the hospitals had added up their totals.", Remedy);
    }

    private static ReportAnswer Answer(string headline, string reason, string remedy) =>
        new(AccuracyAnswer.Question, headline, [reason, remedy], Verdict: null);
}
