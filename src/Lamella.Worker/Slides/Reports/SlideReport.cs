using System.Xml.Linq;
using static Lamella.Evidence.Html;
using Verdict = Lamella.Pathology.SlideVerdict;

namespace Lamella.Worker;

/// <summary>Options for a store's report.</summary>
internal sealed record SlideReportOptions
{
    /// <summary>
    /// Gets a value indicating whether to include names of files and patients. Keep such a page inside the hospital. Default: no.
    /// </summary>
    public bool IncludesNames { get; init; }

    /// <summary>Gets the maximum number of slides with images; refused ones and those with warnings come first. Default: 200.</summary>
    public int MaxPictures { get; init; } = 200;
}

/// <summary>
/// Writes a page about a store: verdicts, images with masks and tiles, and stains by scanner. It is one file without scripts and contains
/// only pseudonyms by default. Labels, macro images, dates and devices are never included, because the store does not contain them.
/// </summary>
internal static class SlideReport
{
    /// <summary>Name of the page in the store.</summary>
    public const string FileName = "report.html";

    /// <summary>Title of the page, which identifies earlier reports.</summary>
    public const string Title = "Lamella: slides of a store";

    /// <summary>Each tile that is drawn takes about 30 bytes, and a worker's answer has a limited size.</summary>
    private const int MaxServedTiles = 500_000;

    /// <summary>Writes the page atomically.</summary>
    /// <param name="path">The file; an existing one is replaced.</param>
    public static void Write(string path, SlideStore store, SlideReportOptions? options = null)
    {
        var page = Page(store, store.Catalogue.Slides(), options ?? new SlideReportOptions());
        DurableFile.Replace(path, stream => Html.Write(stream, page));
    }

    internal static SlideReportText Run(SlideReportJob job)
    {
        using var store = SlideStore.OpenForReading(job.Store);
        var slides = store.Catalogue.Slides().Select(WordForConsole).ToList();
        var options = new SlideReportOptions { IncludesNames = true };
        var largestBag = slides.Select(slide => slide.TilesInBag).Append(1).Max();
        var pictures = job.ShowsTissue ? Math.Clamp(MaxServedTiles / largestBag, 1, options.MaxPictures) : 0;
        using var page = new MemoryStream();
        Html.Write(page, Page(store, slides, options with { MaxPictures = pictures }));
        return new SlideReportText(Encoding.UTF8.GetString(page.ToArray()));
    }

    /// <summary>Formats the number of tiles in a slide's bag, and the number found if it is larger.</summary>
    internal static string Tiles(SlideRecord slide) =>
        $"{slide.TilesInBag:N0}{(slide.TilesLeftOut > 0 ? $" of {slide.TilesInBag + slide.TilesLeftOut:N0}" : "")}";

    /// <summary>Gets the verdict as text.</summary>
    public static string Words(Verdict verdict) => verdict switch
    {
        Verdict.Ok => "ok",
        Verdict.Warning => "usable with warning",
        _ => "refused",
    };

    /// <summary>Gets the style class of a verdict.</summary>
    internal static string Style(Verdict verdict) => verdict switch
    {
        Verdict.Ok => "better",
        Verdict.Warning => "warned",
        _ => "worse",
    };

    private static SlideRecord WordForConsole(SlideRecord slide) =>
        slide with { Findings = [.. slide.Findings.Select(finding => finding with { Words = finding.OnPage ?? finding.Words })] };

    private static XElement Page(SlideStore store, IReadOnlyList<SlideRecord> slides, SlideReportOptions options) => El(
        "html",
        At("lang", "en"),
        Head(Title, SlideReportStyle.Css),
        El(
            "body",
            El("header", El("p", Class("kicker"), "Slide quality report"), El("h1", $"{slides.Count} slides"),
                El("p", Class("byline"), Byline(store, slides))),
            El("nav", At("aria-label", "Contents"), new[] { ("summary", "Summary"), ("pictures", "Images"), ("stains", "Stains"),
                ("slides", "All slides") }.Select(c => El("a", At("href", "#" + c.Item1), c.Item2))),
            El(
                "main",
                options.IncludesNames ? El("p", Class("notice"), "This page contains names of files and patients. "
                    + "Keep it inside the hospital.") : null,
                Summary(slides),
                SlideGallery.Build(store, slides, options),
                StainScatter.Build(slides),
                SlideReportTable.Build(slides, options)),
            El("footer", El("p", options.IncludesNames ? "Lamella slide report with names. Do not "
                + "share outside the hospital." : "Lamella slide report. Slides and patients have pseudonyms."))));

    private static string Byline(SlideStore store, IReadOnlyList<SlideRecord> slides)
    {
        var contract = store.ReadContract();
        var last = slides.Count == 0 ? "never" : slides.Max(slide => slide.Examined).ToString("yyyy-MM-dd");
        return $"Encoder {Readable.Hash(contract.Encoder)}; tiles of "
            + $"{contract.TileSize * contract.MicronsPerPixel:0.#} um ({contract.TileSize} px at {contract.MicronsPerPixel:0.###} um/px), "
            + $"at least {contract.MinimumTissue:P0} tissue. Last checked {last}.";
    }

    private static XElement Summary(IReadOnlyList<SlideRecord> slides)
    {
        string Share(Verdict verdict) =>
            slides.Count == 0 ? "" : $"{slides.Count(s => s.Verdict == verdict) / (double)slides.Count:P0} of all";
        XElement Figure(string what, string number, string unit) =>
            El("div", El("dt", what), El("dd", El("span", Class("figure"), number), El("span", Class("unit"), unit)));
        var reasons = slides.SelectMany(s => s.Findings.Select(f => (f.Code, f.Verdict))).CountBy(f => f)
            .OrderByDescending(f => f.Key.Verdict).ThenByDescending(f => f.Value).ThenBy(f => f.Key.Code, StringComparer.Ordinal).ToArray();
        return Section(
            "summary",
            "Summary",
            El(
                "dl",
                Class("tiles"),
                new[] { Verdict.Ok, Verdict.Warning,
                    Verdict.Refused }.Select(v => Figure(Words(v), slides.Count(s => s.Verdict == v).ToString(), Share(v))),
                Figure("bags", slides.Count(s => s.BagSha256.Length > 0).ToString(), $"{slides.Sum(s => (long)s.TilesInBag):N0} tiles"),
                Figure("bad tiles left out", BadTiles.Sum(slides.Select(s => s.Measures.BadTiles)).LeftOut.ToString("N0"), ""),
                Figure("patients with a bag", slides.Where(s => s.BagSha256.Length > 0 && s.PatientPseudonym.Length > 0)
                    .DistinctBy(s => s.PatientPseudonym).Count().ToString(), "linked by the clinical table")),
            reasons.Length == 0 ? null : El("p", "Some remedies change the contract. If a study sets it, only its researcher can do that."),
            reasons.Length == 0 ? El("p", "No problems found.")
                : Table("Findings, most frequent first", ["Finding", "Slides", "Verdict"], reasons.Select(
                    r => new object?[] { r.Key.Code, r.Value, El("td", Class(Style(r.Key.Verdict)), Words(r.Key.Verdict)) })));
    }
}
