namespace Lamella.Evidence;

/// <summary>Writes <c>report.html</c>, a self-contained file without scripts that also works offline.</summary>
internal static class ReportWriter
{
    /// <summary>Name of the report in the output folder.</summary>
    public const string FileName = "report.html";

    /// <summary>Writes the report atomically.</summary>
    /// <param name="path">The file; an existing report is replaced.</param>
    /// <returns>The page.</returns>
    public static XElement Write(string path, ReportModel model) => Write(path, new ReportView(PublicReport.Of(model)));

    internal static XElement Write(string path, ReportView view)
    {
        var body = El(
            "body",
            Class("paper"),
            El("a", At("href", $"#{SummarySection.Id}"), Class("skip"), "Skip to the summary"),
            BuildHeader(view),
            view.Model.HasTotals ? BuildReport(view) : StatusPage.Build(view),
            El("footer", El("p", $"Lamella study report, {view.Protocol.Study}. For research, not for diagnosis.")));
        var page = El("html", At("lang", "en"), Head(view.Protocol.Title), body);
        DurableFile.Replace(path, stream => Html.Write(stream, page));
        return page;
    }

    private static XElement BuildReport(ReportView view)
    {
        var main = ListMainPart(view).Where(entry => entry.Section is not null).ToList();
        var supplement = ListSupplement(view).ToList();
        var links = main.Concat(supplement).Select(entry => El("a", At("href", "#" + entry.Section!.Attribute("id")!.Value), entry.Title));
        return El(
            "main",
            SummarySection.Build(view),
            WarningsSection.Build(view),
            El("nav", At("aria-label", "Contents"), links),
            El("div", Class("article"), main.Select(entry => entry.Section)),
            El("div", Class("appendix"), El("p", Class("kicker"), "Supplement"), supplement.Select(entry => entry.Section)));
    }

    /// <summary>Lists the sections in a paper's order, with their short titles. One that the study does not have is null.</summary>
    private static IEnumerable<(string Title, XElement? Section)> ListMainPart(ReportView view)
    {
        var findings = view.Findings;
        yield return ("Methods", MethodsSection.Build(view));
        yield return ("Who took part", ParticipationSection.Build(view));
        yield return ("Main results", AnswersSection.Build(view));
        yield return ("Performance", TalliedArms.Build(view));
        yield return ("Curves", NameMainGroup(view, new CurvesSection(view, findings.Groups[0]).Build()));
        foreach (var training in findings.Effects.Take(1))
        {
            var section = new EffectsSection(view, training);
            yield return ($"{ReportFormat.Capital(training.RatioName)}s", NameMainGroup(view, section.BuildRatios()));
            yield return ("Subgroups", NameMainGroup(view, section.BuildSubgroups()));
        }

        foreach (var heldOut in view.Protocol.Texts.Findings.SelectDetailed(findings.Groups))
            yield return (ReportFormat.Capital(GroupWords.Of(heldOut).Name), HeldOutSection.Build(view, heldOut));
        foreach (var section in view.Setting.ListHospitalSections(view))
            yield return section;
        yield return ("Limits", Section("limits", "What cannot be concluded", El("ul", findings.Limits.Select(limit => El("li", limit)))));
    }

    private static IEnumerable<(string Title, XElement? Section)> ListSupplement(ReportView view)
    {
        yield return ("Supplement", SupplementSection.Build(view));
        foreach (var section in view.Setting.ListRunSections(view))
            yield return section;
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
        El("p", SharingNote.DescribeReport(view)),
        El("p", $"{SharingNote.FileName}, beside this report, says who may have the model and each other file."));

    private static XElement BuildHeader(ReportView view) => El(
        "header",
        El("p", Class("kicker"), $"{view.Basis.Words.Kicker} \u00B7 {view.Protocol.Study}"),
        El("h1", view.Protocol.Title),
        El("p", Class("question"), GetQuestion(view.Protocol)),
        El("p", Class("byline"), string.Join(" \u00B7 ", ListByline(view))),
        view.Findings.Warnings.Where(warning => warning.Kind == WarningKind.Origin).Select(WarningsSection.BuildNotice),
        ModelsSection.BuildSubject(view));

    private static string GetQuestion(StudyProtocol protocol) =>
        protocol.Question.Length > 0 ? protocol.Question : protocol.Setting.Ask(protocol.Title);

    private static IEnumerable<string> ListByline(ReportView view)
    {
        if (view.Setting.CountHospitals(view.Protocol) is { } hospitals)
            yield return hospitals;
        yield return view.Basis.DescribeSize(view);
        if (!view.Model.Cohorts.IsEmpty)
            yield return ReportFormat.Count(view.Model.Cohorts.Sum(cohort => cohort.Patients), "external patient");
        if (view.Protocol.Seeds.Length > 1)
            yield return ReportFormat.Count(view.Protocol.Seeds.Length, "seed");
        if (view.Model.Written.Length > 0)
            yield return view.Model.Written;
        foreach (var restriction in view.Setting.ListRestrictions(view.Model))
            yield return restriction;
    }
}
