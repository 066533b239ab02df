using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>
/// Shows a store's slides with their masks, and offers corrections. It knows no site and no account: its script asks the addresses
/// <c>corrections</c> and <c>extraction</c> beside the page.
/// </summary>
internal static class MasksPage
{
    public const string Title = FieldLabels.Masks, SearchField = "search", CorrectedField = "corrected";

    /// <param name="obstacle">Why nothing can be corrected now; null if it can.</param>
    public static XElement Build(MasksJob asked, MaskList list, LocalFault? obstacle) => El(
        "main",
        At("data-max-bytes", SlideCorrection.MaxBytes),
        El("link", At("rel", "stylesheet"), At("href", "/assets/masks.css")),
        El("p", Class("kicker"), $"Store \u201C{Path.GetFileName(asked.Store)}\u201D"),
        El("h1", Title),
        El("p", Class("lead"), $"The most doubtful slides come first, and no outcome is shown. Studies read {list.Area}."),
        obstacle is null ? null : El("p", Class("notice"), $"{obstacle.Fault} {obstacle.Remedy}"),
        BuildCounts(list.Counts),
        obstacle is null ? BuildHelp(list) : null,
        BuildSearch(asked),
        BuildKey(),
        list.Slides.IsEmpty ? El("p", Class("empty"), "No slide was found.") : null,
        El("div", Class("masks"), list.Slides.Select(slide => MaskCard.Build(slide, canCorrect: obstacle is null)), ""),
        BuildPages(asked, list),
        DescribeUnread(list.Counts.Unread),
        El("script", At("src", "/assets/served.js"), ""),
        El("script", At("src", "/assets/masks.js"), ""));

    private static XElement BuildCounts(MaskCounts counts)
    {
        static XElement Count(string name, int slides) => El("div", El("dt", name), El("dd", $"{slides:N0}"));
        return El("dl", At("id", "counts"), Class("figures"), Count("Slides", counts.Slides), Count("Doubtful", counts.Doubtful),
            Count("Excluded", counts.Excluded), Count("Outlined", counts.Outlined));
    }

    private static XElement BuildHelp(MaskList list)
    {
        var selecting = list.ReadClasses.IsEmpty
            ? "To read only a part, give it the class Region*. If pale tissue was missed, outline all tissue with the class Tissue."
            : $"Give the parts to read the class {string.Join(" or ", list.ReadClasses)}.";
        string[] steps =
        [
            $"Open the slide in QuPath. Outline what must be left out, and give it the class Ignore*. {selecting}",
            "Choose File, then Export objects as GeoJSON.",
            "Choose Upload outlines below the slide. The file replaces earlier outlines, and only this slide is extracted again.",
        ];
        return El("details", El("summary", "How to correct a mask"), El("ol", steps.Select(step => El("li", step))));
    }

    private static XElement BuildSearch(MasksJob asked) => El(
        "form",
        Class("filter"),
        At("role", "search"),
        El("div", Class("field"), El("label", At("for", SearchField), "Name of a slide"),
            El("input", At("id", SearchField), At("name", SearchField), At("type", "search"), At("value", asked.Search))),
        BuildTick(CorrectedField, "Only corrected slides", asked.IsOnlyCorrected),
        El("button", "Find"));

    private static XElement BuildKey()
    {
        static XElement Entry(string style, string words) => El("span", El("i", Class(style), ""), words);
        return El("div", Class("key"), BuildTick("overlay", "Show masks", isChecked: true),
            Entry("taken", "Tissue"), Entry("veiled", "Left out"), Entry("dropped", "Dropped tiles"));
    }

    private static XElement BuildTick(string name, string label, bool isChecked) =>
        El("label", Class("tick"), El("input", At("type", "checkbox"), At("name", name), isChecked ? At("checked", "") : null), label);

    private static XElement? BuildPages(MasksJob asked, MaskList list)
    {
        if (list.Pages == 1)
            return null;

        var query = $"?{SearchField}={Uri.EscapeDataString(asked.Search)}&{CorrectedField}={(asked.IsOnlyCorrected ? "on" : "")}";
        XElement? Link(int page, string words) =>
            page < 1 || page > list.Pages ? null : El("a", Class("button"), At("href", $"{query}&page={page}"), words);
        return El("nav", Class("links"), At("aria-label", "Pages"),
            Link(list.Page - 1, "Previous"), El("span", $"Page {list.Page} of {list.Pages}"), Link(list.Page + 1, "Next"));
    }

    private static XElement? DescribeUnread(int files) =>
        files == 0 ? null : El("p", Class("soft"), $"The slide report explains {Readable.Counted(files, "further file")} without a mask.");
}
