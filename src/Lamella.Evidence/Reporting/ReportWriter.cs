namespace Lamella.Evidence;

/// <summary>Writes <c>report.html</c>, a self-contained file without scripts that also works offline.</summary>
public static class ReportWriter
{
    /// <summary>Name of the report in the output folder.</summary>
    public const string FileName = "report.html";

    /// <summary>Writes the report atomically.</summary>
    /// <param name="path">The file; an existing report is replaced.</param>
    /// <returns>The page.</returns>
    public static XElement Write(string path, ReportModel model) => Write(path, new ReportView(model));

    internal static XElement Write(string path, ReportView view)
    {
        var sections = ListSections(view).Where(entry => entry.Section is not null).ToList();
        var links = sections.Select(entry => El("a", At("href", "#" + entry.Section!.Attribute("id")!.Value), entry.Title));
        var body = El(
            "body",
            El("a", At("href", "#summary"), Class("skip"), "Skip to the summary"),
            BuildHeader(view),
            El("nav", At("aria-label", "Contents"), links),
            El("main", sections.Select(entry => entry.Section)),
            El("footer", El("p", $"Lamella study report, {view.Protocol.Study}. For research, not for diagnosis.")));
        var page = El("html", At("lang", "en"), Head(view.Protocol.Title), body);
        DurableFile.Replace(path, stream => Html.Write(stream, page));
        return page;
    }

    /// <summary>Lists the sections with their titles in the table of contents. One that the study does not have is null.</summary>
    private static IEnumerable<(string Title, XElement? Section)> ListSections(ReportView view)
    {
        var findings = view.Findings;
        yield return ("Summary", SummarySection.Build(view));
        yield return ("Who took part", ParticipationSection.Build(view));
        yield return ("Results", view.Layout.BuildResults(view));

        foreach (var heldOut in view.Protocol.Texts.Findings.SelectDetailed(findings.Groups))
            yield return (ReportFormat.Capital(GroupWords.Of(heldOut.Group).Name), HeldOutSection.Build(view, heldOut));
        foreach (var training in findings.Effects.Take(1))
        {
            var section = new EffectsSection(view, training);
            yield return ($"{ReportFormat.Capital(training.RatioName)}s", section.BuildRatios());
            yield return ("Subgroups", section.BuildSubgroups());
        }

        yield return ("By hospital", SitesSection.Build(view));
        if (!view.Protocol.IsEvaluation)
        {
            yield return ("Disease or hospital?", view.Layout.BuildShortcuts(view));
            yield return ("Learning", LearningSection.Build(view));
        }

        var predictions = findings.Groups is [var main, ..] ? new CurvesSection(view, main).Build() : view.Basis.BuildPredictions(view);
        yield return ("Predictions", predictions);
        foreach (var external in findings.Effects.ExceptBy(findings.Groups.Select(group => group.Group), effects => effects.Group))
            yield return ("External hospitals", new EffectsSection(view, external).BuildExternal());

        yield return ("Network", TrafficSection.Build(view));
        yield return ("Methods", MethodsSection.Build(view));
        yield return ("Supplement", SupplementSection.Build(view));
        yield return ("Terms", GlossarySection.Build(view));
        yield return (view.Basis.Words.OriginTitle, ProvenanceSection.Build(view));
    }

    private static XElement BuildHeader(ReportView view) => El(
        "header",
        El("p", Class("kicker"), $"{view.Basis.Words.Kicker} \u00B7 {view.Protocol.Study}"),
        El("h1", view.Protocol.Title),
        El("p", Class("byline"), string.Join(" \u00B7 ", ListByline(view))),
        SummarySection.BuildWarnings(view, WarningKind.Origin));

    private static IEnumerable<string> ListByline(ReportView view)
    {
        yield return ReportFormat.Count(view.Protocol.Sites.Length, "hospital");
        yield return view.Basis.DescribeSize(view);
        yield return ReportFormat.Count(view.Protocol.Seeds.Length, "seed");
        if (view.Model.Written.Length > 0)
            yield return view.Model.Written;
    }
}
