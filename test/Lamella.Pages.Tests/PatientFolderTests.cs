namespace Lamella.Pages.Tests;

/// <summary>An archive in which each patient has a folder, and all slides have the same file name.</summary>
public sealed class PatientFolderTests : FolderTests
{
    [Fact]
    [Trait("Tier", "long")]
    public void Each_patient_keeps_their_own_map_and_regions_and_leaves_nothing_when_no_longer_listed()
    {
        using var painted = new PaintedPatients(Folder, count: 4, hasFolders: true);
        var withLesion = painted.Slides.Index().First(s => s.Item.Positive);
        var regions = PathOf("regions");
        Directory.CreateDirectory(Path.Combine(regions, withLesion.Item.Patient));
        File.Copy(withLesion.Item.TruthFile, Path.Combine(regions, withLesion.Item.Patient, "A1.geojson"));
        File.Copy(withLesion.Item.TruthFile, Path.Combine(regions, "misspelt.geojson"));
        Assert.Equal([Path.Combine(regions, "misspelt.geojson")], Write(painted, painted.All, regions).UnusedRegions);

        Assert.Equal(painted.Slides.Select(s => $"{s.Patient}/A1.tif").Order(StringComparer.Ordinal), MapsIn("png"));
        Assert.Equal(MapsIn("png"), MapsIn("geojson"));
        Assert.Equal([withLesion.Index], Enumerable.Range(0, painted.All.Length).Where(HasRegions));

        // Files of others stay, also where a case book has its own.
        string[] notes = [PathOf("cases", "notes.txt"), PathOf("cases", "qupath", painted.Slides[3].Patient, "drawn.geojson")];
        Array.ForEach(notes, note => File.WriteAllText(note, "{}"));
        Write(painted, painted.All[..1], regions: null);
        Write(painted, painted.All[..1], regions: null, PathOf("new"));
        var expected = FilesIn("new").Concat(notes.Select(note => Path.GetRelativePath(PathOf("cases"), note)));
        Assert.Equal(expected.Order(StringComparer.Ordinal), FilesIn("cases"));
        Assert.Single(Directory.GetDirectories(PathOf("cases", "slides")));
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Maps_and_regions_count_from_the_corner_of_the_scanned_area()
    {
        using var painted = new PaintedPatients(Folder, count: 2, hasFolders: true);
        Write(painted, painted.All, regions: null);
        var before = Corners("cases");
        foreach (var row in painted.Store.Catalogue.Slides())
            painted.Store.Catalogue.Save(row with { Measures = row.Measures with { ScannedArea = new(100, 0, row.Width, row.Height) } });

        Write(painted, painted.All, regions: null, PathOf("moved"));
        Assert.Equal(before.Select(left => left - 100), Corners("moved"));

        var (slides, regions) = (painted.Store.Catalogue.SlidesByName(), PathOf("moved", "qupath"));
        var drawn = new RegionTest(regions, new SlideFiles(slides));
        Assert.Equal(before.Order(), slides.Keys.SelectMany(slide => drawn.OutlinesOf(slide, scale: 1)).Select(ring => ring[0]).Order());

        double[] Corners(string book) => [.. Directory.GetFiles(PathOf(book, "qupath"), "*.geojson", SearchOption.AllDirectories).Order()
            .SelectMany(file => RegionFiles.Read(file).Items).Select(region => region.Polygons[0].Left)];
    }

    [Fact]
    public void A_region_file_that_several_patients_could_own_is_nobodys()
    {
        using var painted = new PaintedPatients(Folder, count: 2, hasFolders: true);
        var regions = Directory.CreateDirectory(PathOf("regions")).FullName;
        File.Copy(painted.Slides.First(s => s.Positive).TruthFile, Path.Combine(regions, "A1.geojson"));
        Write(painted, painted.All, regions: null);
        var fault = Assert.Throws<LamellaException>(() => Write(painted, [painted.All[1]], regions));
        Assert.Equal(ErrorCodes.RegionsInvalid, fault.Code);

        // The first case is another patient's now, so the earlier index must not name it. The folder can be used again.
        Assert.DoesNotContain(painted.All[0].PatientId, File.ReadAllText(PathOf("cases", "cases.js")), StringComparison.Ordinal);
        CaseBook.RequireFolder(PathOf("cases"));
    }

    private CaseBook Write(PaintedPatients painted, Example[] patients, string? regions, string? folder = null)
    {
        var book = new CaseBook(painted.Protocol, painted.Models[..1], painted.Store, folder ?? PathOf("cases"), new PageChoices())
        { Patients = "", Regions = regions };
        book.Write(patients, _ => { }, CancellationToken.None);
        return book;
    }

    private bool HasRegions(int number)
    {
        var script = File.ReadAllText(PathOf("cases", $"case-{number}.js"));
        return JsonElement.Parse(script[(script.IndexOf(',') + 1)..^3]).GetProperty("regions").ValueKind != JsonValueKind.Null;
    }

    private IEnumerable<string> MapsIn(string format) => FilesIn("cases", "qupath")
        .Where(f => f.EndsWith($".{format}", StringComparison.Ordinal))
        .Select(f => Path.ChangeExtension(f, null).Replace(Path.DirectorySeparatorChar, '/'));

    private IEnumerable<string> FilesIn(params string[] folder) =>
        Directory.EnumerateFiles(PathOf(folder), "*", SearchOption.AllDirectories).Select(f => Path.GetRelativePath(PathOf(folder), f))
            .Order(StringComparer.Ordinal);
}
