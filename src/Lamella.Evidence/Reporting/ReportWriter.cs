namespace Lamella.Evidence;

/// <summary>Writes <c>report.html</c>, a self-contained file without scripts that also works offline.</summary>
internal static class ReportWriter
{
    /// <summary>Name of the report in the output folder.</summary>
    public const string FileName = "report.html";

    /// <summary>Writes the report atomically, and returns its page.</summary>
    public static XElement Write(string path, ReportView view)
    {
        var body = El(
            "body",
            Class("paper"),
            El("a", At("href", $"#{SummarySection.Id}"), Class("skip"), "Skip to the summary"),
            BuildHeader(view),
            view.HasResults ? BuildReport(view) : StatusPage.Build(view),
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
        yield return ("Performance", ModelsSection.Build(view));
        if (view.Protocol.Plan.Methods[0].TestsTrainingPatients)
            yield return ("Curves", NameMainGroup(view, new CurvesSection(view, findings.Groups[0]).Build()));

        foreach (var training in findings.Effects.Take(1))
        {
            var section = new EffectsSection(view, training);
            yield return ($"{ReportFormat.Capital(training.RatioName)}s", NameMainGroup(view, section.BuildRatios()));
            yield return ("Subgroups", NameMainGroup(view, section.BuildSubgroups()));
        }

        // Without details, the summary has all that a private study knows about a held-out group.
        foreach (var heldOut in findings.Groups.Skip(1).Where(group => !group.Totals.IsPrivate || !group.Curves.ObservedExpected.IsEmpty))
            yield return (ReportFormat.Capital(GroupWords.Of(heldOut).Name), HeldOutSection.Build(view, heldOut));
        if (!view.IsOneCohort)
            yield return ("By hospital", SitesSection.Build(view));
        if (!view.IsOneCohort && !view.Setting.IsTest && view.Protocol.Plan.Methods[0].TestsTrainingPatients)
            yield return ("Disease or hospital?", ShortcutSection.Build(view));
        yield return ("Limits", Section("limits", "What cannot be concluded", El("ul", findings.Limits.Select(limit => El("li", limit)))));
    }

    private static IEnumerable<(string Title, XElement? Section)> ListSupplement(ReportView view)
    {
        yield return ("Supplement", SupplementSection.Build(view));
        var hasRounds = !view.IsLocal && !view.Setting.IsTest;
        if (hasRounds)
            yield return ("Rounds", ParticipationSection.BuildRoundsSection(view));
        if (hasRounds || (view.IsLocal && !view.Course.Curves.IsEmpty))
            yield return ("Learning", LearningSection.Build(view));
        if (!view.IsLocal)
            yield return ("Network", TrafficSection.Build(view));
        yield return ("Sharing", BuildSharing(view));
        yield return ("Terms", GlossarySection.Build(view));
        yield return (ProvenanceSection.GetTitle(view), ProvenanceSection.Build(view));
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
        El("p", Class("kicker"), $"{NameKind(view)} \u00B7 {view.Protocol.Study}"),
        El("h1", view.Protocol.Title),
        El("p", Class("question"), view.Protocol.Question.Length > 0 ? view.Protocol.Question : Ask(view)),
        El("p", Class("byline"), string.Join(" \u00B7 ", ListByline(view))),
        view.Findings.Warnings.Where(warning => warning.Kind == WarningKind.Origin).Select(WarningsSection.BuildNotice),
        ModelsSection.BuildSubject(view));

    private static string NameKind(ReportView view) =>
        view.IsLocal ? "Study report" : view.IsSimulated ? "Simulated federated study report" : "Deployed federated study report";

    /// <summary>Gets the question of a study whose protocol asks none.</summary>
    private static string Ask(ReportView view) => view.Setting switch
    {
        { IsTest: true, IsJoint: true } => "How well does a finished model work for the patients of these hospitals?",
        { IsTest: true } => "How well does a finished model work for these patients?",
        { IsJoint: true } =>
            $"Does a model for {ReportFormat.Quote(view.Protocol.Title)} improve when hospitals train it together instead of alone?",
        _ => $"How well does a model for {ReportFormat.Quote(view.Protocol.Title)} predict?",
    };

    private static IEnumerable<string> ListByline(ReportView view)
    {
        if (!view.IsOneCohort)
            yield return ReportFormat.Count(view.Hospitals.Length, "hospital");
        yield return MethodsSection.CountPatients(view) ?? $"federation {view.Course.Deployment!.Federation}";
        if (!view.Course.Cohorts.IsEmpty)
            yield return ReportFormat.Count(view.Course.Cohorts.Sum(cohort => cohort.Patients), "external patient");
        if (view.Protocol.Seeds.Length > 1)
            yield return ReportFormat.Count(view.Protocol.Seeds.Length, "seed");
        if (view.Course.Written.Length > 0)
            yield return view.Course.Written;
        if (view.Findings.Clearance is null)
            yield return "for members only, not for publication";
    }
}
