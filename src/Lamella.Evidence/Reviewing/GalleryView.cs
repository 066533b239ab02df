namespace Lamella.Evidence;

/// <summary>Shows galleries of decisive tiles, in the viewer and in a review's folder.</summary>
internal static class GalleryView
{
    public const string Title = "Galleries of decisive tiles";

    public const string Lead = "Each gallery has tiles that decided predictions and that look alike to the encoder. "
        + "Look for a pattern that the kinds of tissue did not cover. The pictures stay at the hospital.";

    private const int Pixels = 128;

    /// <summary>Writes the page for a review's folder, beside the key.</summary>
    public static void WritePage(Stream file, IReadOnlyList<TileGallery> galleries, string readers)
    {
        var main = El("main", El("h1", Title), El("p", Lead), Build(galleries, $"{readers}/"));
        Write(file, El("html", At("lang", "en"), Head(Title), El("body", main)));
    }

    /// <param name="prefix">What leads from the page to the readers' folder.</param>
    public static IEnumerable<XElement> Build(IReadOnlyList<TileGallery> galleries, string prefix) =>
        galleries.Select((gallery, index) => El(
            "section",
            Class("card"),
            El("h2", $"Gallery {index + 1}: {(gallery.Raises ? "raises" : "lowers")} predictions"),
            El("p", Class("soft"), $"{Readable.Counted(gallery.Tiles.Length, "tile")} of {Readable.Counted(gallery.Patients, "patient")}"),
            El("div", Class("gallery"), gallery.Tiles.Select(tile => BuildTile(tile, prefix)))));

    private static XElement BuildTile(int tile, string prefix) => El(
        "a",
        At("href", prefix + TileReviewFolder.PictureOf(tile, isAround: true)),
        El("img", At("src", prefix + TileReviewFolder.PictureOf(tile, isAround: false)), At("width", Pixels), At("height", Pixels),
            At("alt", $"Tile {tile + 1}; opens its surroundings")));
}
