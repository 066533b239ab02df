using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>Shows one slide of the <see cref="MasksPage"/>.</summary>
internal static class MaskCard
{
    public static XElement Build(MaskedSlide slide, bool canCorrect) => El(
        "article",
        At("id", slide.Slide),
        Class(slide.IsExcluded ? "card excluded" : "card"),
        El("div", Class("split"), El("h2", slide.Name), El("p", BuildVerdict(slide), slide.IsOutlined ? Badge("Outlined", "busy") : null)),
        BuildPicture(slide),
        El("p", Class("hint"), slide.Facts, El("br"), $"Pseudonym: {slide.Slide}"),
        slide.Findings.Select(finding => El("p", finding)),
        BuildPending(slide),
        canCorrect ? El("fieldset", Class("links"), At("aria-label", $"Correct {slide.Name}"), ListControls(slide)) : null,
        El("p", Class("outcome"), At("role", "status"), At("tabindex", -1), ""));

    private static XElement BuildVerdict(MaskedSlide slide) => slide switch
    {
        { IsExcluded: true } => Badge("Excluded", "bad"),
        { IsRefused: true } => Badge("Refused", "bad"),
        { IsDoubtful: true } => Badge("Doubtful", "warn"),
        _ => Badge("No warning", "good"),
    };

    private static XElement Badge(string words, string tone) => El("span", Class($"badge {tone}"), words);

    private static XElement BuildPicture(MaskedSlide slide)
    {
        if (slide.Pictures is not { } pictures)
            return El("p", Class("empty"), "The store has no picture of this slide.");

        static XAttribute Source(string type, byte[] bytes) => At("src", $"data:image/{type};base64,{Convert.ToBase64String(bytes)}");
        return El("button", Class("picture"), At("aria-pressed", "false"), At("aria-label", $"Enlarge {slide.Name}"),
            El("img", At("alt", "The slide"), Source("jpeg", pictures.Overview)),
            El("img", At("alt", "Its mask"), Class("overlay"), Source("png", pictures.Overlay)));
    }

    private static XElement? BuildPending(MaskedSlide slide) =>
        slide.IsPending ? El("p", Class("notice"), "The outlines have changed, but the slide is not extracted again yet.") : null;

    private static IEnumerable<XElement> ListControls(MaskedSlide slide)
    {
        if (slide.IsExcluded)
        {
            yield return Button(CorrectionKind.Include, "Undo the exclusion");
            yield break;
        }

        if (slide.IsPending)
            yield return Button(CorrectionKind.Extract, "Extract it now");
        yield return Button(CorrectionKind.UploadOutlines, "Upload outlines");
        yield return El("input", At("type", "file"), At("hidden", ""));
        if (slide.HasUpload)
            yield return Button(CorrectionKind.RemoveOutlines, "Remove outlines");
        yield return Button(CorrectionKind.Exclude, "Exclude");
    }

    private static XElement Button(CorrectionKind kind, string words) => El("button", At("value", $"{kind}"), words);
}
