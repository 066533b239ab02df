using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>Shows similar decisive tiles to a reader whose answers are final, and takes proposals of patterns.</summary>
internal static class GalleriesPage
{
    /// <exception cref="LamellaException">The reader has not finished the blinded part.</exception>
    public static TablePage Build(ViewerWork work, string reader)
    {
        var review = BlindReviews.FolderOf(work);
        var proposals = review.Find(reader)?.Proposals ?? throw BlindReviews.CreateUnfinished();
        var galleries = review.ReadGalleries();
        var main = El(
            "main",
            El("p", Class("kicker"), work.Tissue?.Class is { } chosen ? $"Tissue review \u00B7 prediction of {chosen}" : "Tissue review"),
            El("h1", GalleryView.Title),
            El("p", Class("lead"), galleries.Count > 0 ? GalleryView.Lead : "This review was drawn without galleries."),
            GalleryView.Build(galleries, prefix: ""),
            BuildForm(proposals, work.Tissue?.Stage),
            El("link", At("rel", "stylesheet"), At("href", "/assets/forms.css")),
            El("link", At("rel", "stylesheet"), At("href", "/assets/galleries.css")),
            El("script", At("src", "/assets/served.js"), ""),
            El("script", At("src", "/assets/galleries.js"), ""));
        return new TablePage(GalleryView.Title, main);
    }

    private static XElement BuildForm(ImmutableArray<string> proposals, TissueStage? stage)
    {
        var fate = stage switch
        {
            null => "They are saved with your answers.",
            TissueStage.Sent => "This hospital has sent its counts, so new proposals stay here. Tell the researcher yourself.",
            _ => "The data steward can send them to the study with the counts.",
        };
        var field = El(
            "div",
            Class("field"),
            El("label", At("for", "patterns"), "Patterns that you noticed"),
            El("p", Class("hint"), $"One short name on each line, such as \u201Capocrine change\u201D. Name no patient. {fate}"),
            El("textarea", At("id", "patterns"), At("rows", 3), string.Join('\n', proposals)));
        var form =
            El("form", field, El("button", Class("main"), "Save the proposals"), El("p", At("id", "note"), At("role", "status"), ""));
        return El("section", Class("card"), El("h2", "Propose a pattern"), form);
    }
}
