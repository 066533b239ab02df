namespace Lamella.Evidence;

/// <summary>Writes <c>report.html</c>, a self-contained file without scripts that also works offline.</summary>
public static class ReportWriter
{
    /// <summary>Name of the report in the output folder.</summary>
    public const string FileName = "report.html";

    /// <summary>Writes the report atomically.</summary>
    /// <param name="path">The file; an existing report is replaced.</param>
    /// <returns>The page.</returns>
    public static XElement Write(string path, ReportModel model) => Write(path, new ReportView(PublicReport.Of(model)));

    internal static XElement Write(string path, ReportView view)
    {
        var main = ListMainPart(view).Where(entry => entry.Section is not null).ToList();
        var supplement = ListSupplement(view).ToList();
        var links = main.Concat(supplement).Select(entry => El("a", At("href", "#" + entry.Section!.Attribute("id")!.Value), entry.Title));
        var content = El(
            "main",
            SummarySection.Build(view),
            WarningsSection.Build(view),
            El("nav", At("aria-label", "Contents"), links),
            El("div", Class("article"), main.Select(entry => entry.Section)),
            El("div", Class("appendix"), El("p", Class("kicker"), "Supplement"), supplement.Select(entry => entry.Section)));
        var body = El(
            "body",
            Class("paper"),
            El("a", At("href", $"#{SummarySection.Id}"), Class("skip"), "Skip to the summary"),
            BuildHeader(view),
            content,
            El("footer", El("p", $"Lamella study report, {view.Protocol.Study}. For research, not for diagnosis.")));
        var page = El("html", At("lang", "en"), Head(view.Protocol.Title), body);
        DurableFile.Replace(path, stream => Html.Write(stream, page));
        return page;
    }

    /// <summary>Lists the sections in a paper's order, with their short titles. One that the study does not have is null.</summary>
    private static IEnumerable<(string Title, XElement? Section)> ListMainPart(ReportView view)
    {
        var findings = view.Findings;
        yield return ("Methods", MethodsSection.Build(view));
        yield return ("Who took part", ParticipationSection.Build(view));
        yield return ("Main results", AnswersSection.Build(view));
        yield return ("Performance", view.Layout.BuildResults(view));
        var predictions = findings.Groups is [var main, ..] ? new CurvesSection(view, main).Build() : view.Basis.BuildPredictions(view);
        yield return ("Curves", NameMainGroup(view, predictions));
        foreach (var training in findings.Effects.Take(1))
        {
            var section = new EffectsSection(view, training);
            yield return ($"{ReportFormat.Capital(training.RatioName)}s", NameMainGroup(view, section.BuildRatios()));
            yield return ("Subgroups", NameMainGroup(view, section.BuildSubgroups()));
        }

        foreach (var heldOut in view.Protocol.Texts.Findings.SelectDetailed(findings.Groups))
            yield return (ReportFormat.Capital(GroupWords.Of(heldOut.Group).Name), HeldOutSection.Build(view, heldOut));
        foreach (var external in findings.Effects.ExceptBy(findings.Groups.Select(group => group.Group), effects => effects.Group))
            yield return ("External hospitals", new EffectsSection(view, external).BuildExternal());
        if (!findings.IsLocal)
            yield return ("By hospital", SitesSection.Build(view));
        if (!findings.IsLocal && !view.Protocol.IsEvaluation)
            yield return ("Disease or hospital?", view.Layout.BuildShortcuts(view));
        yield return ("Limits", Section("limits", "What cannot be concluded", El("ul", findings.Limits.Select(limit => El("li", limit)))));
    }

    private static IEnumerable<(string Title, XElement? Section)> ListSupplement(ReportView view)
    {
        yield return ("Supplement", SupplementSection.Build(view));
        var isLocal = view.Findings.IsLocal;
        if (!view.Protocol.IsEvaluation && !isLocal)
            yield return ("Rounds", ParticipationSection.BuildRoundsSection(view));
        if (!view.Protocol.IsEvaluation && (!isLocal || !view.Model.Curves.IsEmpty))
            yield return ("Learning", LearningSection.Build(view));
        if (!isLocal)
            yield return ("Network", TrafficSection.Build(view));

        yield return ("Sharing", BuildSharing(view));
        yield return ("Terms", GlossarySection.Build(view));
        yield return (view.Basis.Words.OriginTitle, ProvenanceSection.Build(view));
    }

    /// <summary>Says whom a section is about, where held-out groups have figures of the same names.</summary>
    private static XElement? NameMainGroup(ReportView view, XElement? section)
    {
        if (view.Findings.Effects.Length > 1)
            section?.Element("h2")!.Add($" ({GroupWords.Development.Name})");
        return section;
    }

    private static XElement BuildSharing(ReportView view) => Section(
        "sharing",
        "Who may have this report",
        El("p", string.Join(' ', SinglePatients.List(view).Prepend(SharingNote.DescribeReport(view.Model)))),
        El("p", $"{SharingNote.FileName}, beside this report, says who may have the model and each other file."));

    private static XElement BuildHeader(ReportView view) => El(
        "header",
        El("p", Class("kicker"), $"{view.Basis.Words.Kicker} \u00B7 {view.Protocol.Study}"),
        El("h1", view.Protocol.Title),
        El("p", Class("question"), GetQuestion(view.Protocol)),
        El("p", Class("byline"), string.Join(" \u00B7 ", ListByline(view))),
        view.Findings.Warnings.Where(warning => warning.Kind == WarningKind.Origin).Select(WarningsSection.BuildNotice),
        ModelsSection.BuildSubject(view));

    private static string GetQuestion(StudyProtocol protocol)
    {
        if (protocol.Question.Length > 0)
            return protocol.Question;
        if (protocol.IsEvaluation)
            return "How well does a finished model work for the patients of these hospitals?";
        if (protocol.Setting.IsSingle)
            return $"How well does a model for \u201C{protocol.Title}\u201D predict?";
        return $"Does a model for \u201C{protocol.Title}\u201D improve when hospitals train it together instead of alone?";
    }

    private static IEnumerable<string> ListByline(ReportView view)
    {
        if (!view.Findings.IsLocal)
            yield return ReportFormat.Count(view.Protocol.Sites.Length, "hospital");
        yield return view.Basis.DescribeSize(view);
        if (view.Protocol.Seeds.Length > 1)
            yield return ReportFormat.Count(view.Protocol.Seeds.Length, "seed");
        if (view.Model.Written.Length > 0)
            yield return view.Model.Written;
        if (view.Model is { IsLocal: false, Withheld: null })
            yield return "for members only, not for publication";
    }
}
