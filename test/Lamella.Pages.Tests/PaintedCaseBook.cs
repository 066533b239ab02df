namespace Lamella.Pages.Tests;

/// <summary>A case book of painted slides and three models with random weights.</summary>
internal static class PaintedCaseBook
{
    public const int Cases = 6;

    /// <summary>Patients of the hospital who are not on the page.</summary>
    public const int Others = 2;

    /// <summary>Name of the folder of the blinded reading.</summary>
    public const string Reading = "reading";

    /// <summary>Paints the slides, extracts their features and writes the book.</summary>
    /// <returns>The path of the page, that of a blinded reading of its tiles, and the name of a case with a lesion.</returns>
    public static (string Page, string Reading, string WithLesion) Write(string folder)
    {
        using var painted = new PaintedPatients(folder, Cases + Others);
        var shown = painted.All[..Cases];
        var readers = new TileReviewFolder(Path.Combine(folder, Reading));
        var reading = new TileReview(painted.Protocol, painted.Models[0], painted.Store, readers, nameKey: []).Write(
            new SiteId("alder"), new string('0', 64), shown, Cases, tilesPerPatient: 3, seed: 1, _ => { }, CancellationToken.None);
        var book = new CaseBook(painted.Protocol, painted.Models, painted.Store, Path.Combine(folder, "cases"), new PageChoices())
        {
            Archive = painted.All,
            Patients = "",
        };
        return (book.Write(shown, _ => { }, CancellationToken.None), reading, painted.Slides.First(s => s.Positive).Patient);
    }
}
