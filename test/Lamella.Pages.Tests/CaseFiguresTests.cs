using System.Xml.Linq;
using NetVips;

namespace Lamella.Pages.Tests;

/// <summary>The figures for a paper have a true scale, and name nobody.</summary>
public sealed class CaseFiguresTests : FolderTests
{
    [Fact]
    public void Scale_bars_fit_a_slide_of_known_size_and_only_the_list_names_patients()
    {
        using var painted = new PaintedPatients(Folder, count: 2);
        Write(painted, painted.All);

        // The slide is 1536 pixels of 0.5 um wide. The figure shows its tiles of 224 pixels, and one more on each side.
        var lefts = PatientBag.Load(painted.All[0]).Coordinates!.Where((_, i) => i % 2 == 0).ToList();
        var shownPixels = Math.Min(1536, lefts.Max() + (2 * 224)) - Math.Max(0, lefts.Min() - 224);
        Assert.Equal(0.5 * shownPixels, MeasureFirstPicture(Load("heatmap-01")), 1.0);
        Assert.Equal(0.5 * 224, MeasureFirstPicture(Load("decisive-tiles")), 0.5);

        var rows = File.ReadLines(PathOf("cases", CaseBookFiles.FigurePatients)).Select(line => line.Split(',')).Skip(1).ToList();
        Assert.Equal(painted.All.Select(patient => patient.PatientId), rows.Take(2).Select(row => row[2]));
        Assert.Equal(Find(Load("decisive-tiles"), "image").Count, rows.Count(row => row[0] == "decisive-tiles"));
        foreach (var file in Directory.GetFiles(PathOf("cases", "figures")))
        {
            var content = Path.GetFileName(file) + File.ReadAllText(file, Encoding.Latin1);
            Assert.All(rows.SelectMany(row => row[2..]), name => Assert.DoesNotContain(name, content, StringComparison.Ordinal));
        }

        // The figure of a patient who is no longer shown is deleted.
        Write(painted, painted.All[..1]);
        Assert.Equal(["decisive-tiles.pdf", "decisive-tiles.svg", "heatmap-01.pdf", "heatmap-01.svg"],
            Directory.GetFiles(PathOf("cases", "figures")).Select(Path.GetFileName).Order());
    }

    [Theory]
    [InlineData(100, 100)]
    [InlineData(75, 150)]
    public void A_tile_of_a_large_slide_is_coloured_in_its_place_and_has_its_size(double across, double down)
    {
        // Tiles of 200 um at the corners of a part of the slide. The first raises the prediction, and the second lowers it.
        var slide = CreateSlide(micronsPerPixel: 2) with { Across = across, Down = down };

        var figure = new HeatmapFigure(slide, range: 1).Draw(Folder, "lesion");

        var tilesAcross = (3000 / across) + 3;
        var tilesDown = (1500 / down) + 3;
        var heatmap = Find(figure, "image")[1];
        Assert.Equal(1, MeasureFirstPicture(figure) / (200 * tilesAcross), 0.005);
        Assert.Equal(tilesAcross / tilesDown, (double)heatmap.Attribute("width")! / (double)heatmap.Attribute("height")!, 0.01);

        using var picture = Image.JpegloadBuffer(Convert.FromBase64String(heatmap.Attribute(Svg.Link)!.Value.Split(',')[1]));
        double RedOverBlue(double column, double row)
        {
            var pixel = picture.Getpoint((int)(picture.Width * column / tilesAcross), (int)(picture.Height * row / tilesDown));
            return pixel[0] - pixel[2];
        }

        Assert.InRange(RedOverBlue(1.5, 1.5), 100, 255);
        Assert.InRange(RedOverBlue(tilesAcross - 1.5, tilesDown - 1.5), -255, -100);
        Assert.InRange(RedOverBlue(2.5, 1.5), -5, 5);
    }

    [Fact]
    public void A_slide_without_a_resolution_has_a_note_and_no_bar()
    {
        var figure = new HeatmapFigure(CreateSlide(micronsPerPixel: null), range: 1).Draw(Folder, "lesion");

        Assert.Contains(Find(figure, "text"), text => text.Value == "Scale unknown");
        Assert.Empty(FindLengths(figure));
    }

    [Fact]
    public void The_panel_takes_patients_in_turn_and_tiles_of_different_sizes_have_their_own_bars()
    {
        File.WriteAllBytes(PathOf("tile.jpg"), SlidePyramid.Encode(RgbImage.Blank(8, 8), quality: 75));
        var panel = new TilePanel(
        [
            new("A", "", "tile.jpg", 8, 256), new("A", "", "tile.jpg", 9, 256),
            new("B", "", "tile.jpg", -1, 64), new("B", "", "tile.jpg", 2, 64),
        ]);

        Assert.Equal([9, 2, 8, -1], panel.Shown.Select(tile => tile.Contribution));
        Assert.Equal(["100 \u00B5m", "20 \u00B5m", "100 \u00B5m", "20 \u00B5m"],
            FindLengths(panel.Draw(Folder, "lesion")).Select(text => text.Value));
    }

    private static List<XElement> Find(XElement figure, string name) => [.. figure.Descendants().Where(e => e.Name.LocalName == name)];

    private static List<XElement> FindLengths(XElement figure) =>
        Find(figure, "text").FindAll(text => text.Value is [.., '\u00B5' or 'm', 'm']);

    /// <summary>Measures the width of the first picture in um, as a reader would with a ruler and the scale bar.</summary>
    private static double MeasureFirstPicture(XElement figure)
    {
        var label = FindLengths(figure)[0];
        var microns = double.Parse(label.Value[..^3]) * (label.Value[^2] == 'm' ? 1000 : 1);
        var bar = label.ElementsBeforeSelf().Last();
        return microns * (double)Find(figure, "image")[0].Attribute("width")! / (double)bar.Attribute("width")!;
    }

    /// <summary>Creates a grey slide of 4096 pixels on each side, with only the level at half of that.</summary>
    private CaseSlide CreateSlide(double? micronsPerPixel)
    {
        var level = Directory.CreateDirectory(PathOf("slide", "2")).FullName;
        var grey = SlidePyramid.Encode(RgbImage.Blank(SlidePyramid.Side, SlidePyramid.Side, value: 180), quality: 75);
        for (var image = 0; image < 16; image++)
            File.WriteAllBytes(Path.Combine(level, $"{image % 4}_{image / 4}.jpg"), grey);
        return new CaseSlide("slide", 4096, 4096, Levels: 4, Side: 100, micronsPerPixel, [700, 3700], [1300, 2800], [[1, -1]], Truth: null);
    }

    private XElement Load(string figure) => XElement.Load(PathOf("cases", "figures", $"{figure}.svg"));

    private void Write(PaintedPatients painted, Example[] patients)
    {
        var book = new CaseBook(painted.Protocol, painted.Models[..1], painted.Store, PathOf("cases"), new PageChoices()) { Patients = "" };
        book.Write(patients, _ => { }, CancellationToken.None);
    }
}
