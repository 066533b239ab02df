namespace Lamella.Evidence;

/// <summary>Writes <c>report.html</c>, a self-contained file without scripts that also works offline.</summary>
public static class ReportWriter
{
    /// <summary>Name of the report in the output folder.</summary>
    public const string FileName = "report.html";

    private static readonly (string Id, string Title)[] Contents = [
        ("summary", "Summary"), ("participation", "Who took part"), ("arms", "Results"), ("sites", "By hospital"),
        ("tissue", "What drives the model"),
        ("shortcuts", "Disease or hospital?"), ("learning", "Learning"), ("predictions", "Predictions"), ("traffic", "Network"),
        ("methods", "Methods"), ("supplement", "Supplement"), ("glossary", "Terms")];

    /// <summary>Writes the report atomically.</summary>
    /// <param name="path">The file; an existing report is replaced.</param>
    /// <returns>The page.</returns>
    public static XElement Write(string path, ReportModel model)
    {
        var page = Page(new ReportView(model));
        DurableFile.Replace(path, stream => Html.Write(stream, page));
        return page;
    }

    private static XElement Page(ReportView view) =>
        Page(view, EffectsSection.Build(view).ToLookup(a => a.After, a => (a.Title, a.Section)));

    private static XElement Page(ReportView view, ILookup<string, (string Title, XElement Section)> analyses) => El(
        "html",
        At("lang", "en"),
        Head(view.Protocol.Title),
        El(
            "body",
            El("a", At("href", "#summary"), Class("skip"), "Skip to the summary"),
            Header(view),
            El("nav", At("aria-label", "Contents"), Contents.Where(c => IsShown(view, c.Id))
                .SelectMany(c => analyses[c.Id].Select(a => (Id: a.Section.Attribute("id")!.Value, a.Title)).Prepend(c))
                .Append((Id: "provenance", Title: view.Basis.Words.OriginTitle)).Select(c => El("a", At("href", "#" + c.Id), c.Title))),
            El(
                "main",
                SummarySection.Build(view),
                ParticipationSection.Build(view),
                view.Basis.BuildArms(view),
                analyses["arms"].Select(a => a.Section),
                SitesSection.Build(view),
                TissueSection.Build(view),
                IsShown(view, "shortcuts") ? ShortcutSection.Build(view) : null,
                IsShown(view, "learning") ? LearningSection.Build(view) : null,
                view.Model.Analysed is { } figures ? new TalliedPredictions(view, figures).Build() : view.Basis.BuildPredictions(view),
                analyses["predictions"].Select(a => a.Section),
                TrafficSection.Build(view),
                MethodsSection.Build(view),
                SupplementSection.Build(view),
                GlossarySection.Build(view),
                ProvenanceSection.Build(view)),
            El("footer", El("p", $"Lamella study report, {view.Protocol.Study}. For research, not for diagnosis."))));

    private static bool IsShown(ReportView view, string section) => section switch
    {
        "tissue" => !view.Model.TileReviews.IsEmpty,
        "shortcuts" => view.Basis.HasShortcuts && !view.Protocol.IsEvaluation,
        "learning" => !view.Protocol.IsEvaluation,
        _ => true,
    };

    private static XElement Header(ReportView view) => El(
        "header",
        El("p", Class("kicker"), $"{view.Basis.Words.Kicker} \u00B7 {view.Protocol.Study}"),
        El("h1", view.Protocol.Title),
        El("p", Class("byline"), Byline(view)),
        view.Basis.Notice,
        view.Model.SyntheticData ? El("p", Class("notice"), El("b", "Synthetic data. "), "The patients or tissue in this report are "
            + "computer-generated.") : null,
        view.Protocol.Caution.Length > 0 ? El("p", Class("notice"), El("b", "Caution. "), view.Protocol.Caution) : null);

    private static string Byline(ReportView view)
    {
        var model = view.Model;
        var parts = new List<string>
        {
            ReportFormat.Count(view.Protocol.Sites.Length, "hospital"),
            view.Basis.DescribeSize(view),
            ReportFormat.Count(view.Protocol.Seeds.Length, "seed"),
        };
        if (model.Written.Length > 0)
            parts.Add(model.Written);
        return string.Join(" \u00B7 ", parts);
    }
}
