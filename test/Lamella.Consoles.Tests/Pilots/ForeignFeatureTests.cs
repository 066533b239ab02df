using Lamella.Pathology;
using Microsoft.Playwright;
using PureHDF;

namespace Lamella.Consoles.Tests;

/// <summary>Pilots on the files of other programs for painted slides. A tile's features show whether it lies on a lesion.</summary>
[Trait("Tier", "long")]
public sealed class ForeignFeatureTests : ProjectTests
{
    private const int Slides = 20, SlideMicrons = 512, TileMicrons = 32, Dimension = 4;

    [Theory]
    [InlineData(0.25, new[] { "trident" })]
    [InlineData(0.25, new[] { "stamp", "clam" }, Explicit = true)]
    [InlineData(0.5, new[] { "trident", "stamp", "clam" }, Explicit = true)]
    public async Task The_most_decisive_tile_lies_on_the_planted_lesion_for_each_program(double resolution, string[] programs)
    {
        var slides = Paint(resolution);
        foreach (var program in programs)
        {
            slides.ForEach(slide => WriteBag(program, slide, resolution, shrinking: 1));

            var output = await RunAsync(program);

            Assert.Matches($"(?s)tiles of {Slides} slides lie on tissue.*Tissue review: ", output);
            foreach (var slide in slides.Where(slide => slide.Positive))
            {
                var marks = PathOf($"of-{program}", "heatmaps", CaseBookFiles.QuPath, $"{Path.GetFileName(slide.File)}.geojson");
                var tile = ReadRings(marks)[0];
                Assert.Equal(TileMicrons / resolution, tile[2].X - tile[0].X);
                Assert.True(IsInside(ReadRings(slide.TruthFile), (tile[0].X + tile[2].X) / 2, (tile[0].Y + tile[2].Y) / 2), marks);
            }
        }
    }

    [Fact(Explicit = true)]
    public async Task With_several_classes_she_chooses_the_one_that_the_viewer_explains()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var slides = Paint(resolution: 0.5);
        slides.ForEach(slide => WriteBag("stamp", slide, resolution: 0.5, shrinking: 1));
        string KindOf(int place) => slides[place].Positive ? "tumour" : place % 2 == 0 ? "normal" : "scar";
        WriteTable(Table, "patient,kind", Enumerable.Range(0, Slides), place => $"{slides[place].Patient},{KindOf(place)}");

        using var output = new OutputWatcher("Open http");
        string[] words = ["pilot", PathOf("stamp"), Table, "--outcome", "kind", "--slides", PathOf("painted", "slides"), "--out", Pilot,
            "--open", "--unconfined"];
        var running = CommandRunner.RunAsync([PilotVerb.Create()], words, output, output, output.Stop.Token);
        Assert.True(await Task.WhenAny(running, output.Seen.Task) != running, $"{output}");
        var person = await BrowserPerson.OpenAsync(browser, (await output.Seen.Task)["Open ".Length..]);
        await person.InspectAsync("pilot-classes");
        foreach (var kind in new[] { "normal", "tumour" })
        {
            await person.ClickAsync($"Heatmaps for {kind}");
            await person.Page.Locator("#views[aria-busy=false] figure:not(.missing) canvas.map").First.WaitForAsync();
            var index = await person.Page.EvaluateAsync<JsonElement>("fetch('cases.json').then(response => response.json())");
            Assert.Equal($"kind = {kind}", $"{index.GetProperty("output")}");
            await person.InspectAsync("pilot-foreign-heatmaps");
            await person.ClickAsync("Pilot");
        }

        Assert.Empty(await person.LeaveAsync());
        await output.Stop.CancelAsync();
        Assert.Equal(0, await running);
    }

    [Fact]
    public async Task Coordinates_of_a_coarser_level_are_refused()
    {
        Paint(resolution: 1).ForEach(slide => WriteBag("clam", slide, resolution: 1, shrinking: 2));

        Assert.Matches("(?s)features do not fit the slides.*leave out --slides", await RunAsync("clam"));
    }

    private static List<List<(double X, double Y)>> ReadRings(string file)
    {
        var features = JsonElement.Parse(File.ReadAllText(file)).GetProperty("features").EnumerateArray();
        var rings = features.SelectMany(feature => feature.GetProperty("geometry").GetProperty("coordinates").EnumerateArray());
        return [.. rings.Select(ring => ring.EnumerateArray().Select(point => (point[0].GetDouble(), point[1].GetDouble())).ToList())];
    }

    /// <summary>The outlines have only level and upright edges. A ray from a point inside crosses an odd number of them.</summary>
    private static bool IsInside(List<List<(double X, double Y)>> rings, double x, double y)
    {
        var edges = rings.SelectMany(ring => ring.Zip(ring.Skip(1)));
        return edges.Count(edge => edge.First.X > x && (edge.First.Y > y) != (edge.Second.Y > y)) % 2 == 1;
    }

    private static int CountGlass(byte[] pixels)
    {
        const int MinGreen = 221;
        var count = 0;
        for (var green = 1; green < pixels.Length; green += 4)
            count += pixels[green] >= MinGreen ? 1 : 0;
        return count;
    }

    private static (int[] Corners, float[] Features) Encode(BuiltSlide built, int side)
    {
        const int Signal = 8;
        var lesions = ReadRings(built.TruthFile);
        var random = new RandomStream(1, built.Patient, "features", 0);
        using var slide = SlideOpener.Open(built.File);
        var pixels = new byte[4 * side * side];
        List<int> corners = [];
        List<float> features = [];
        for (var y = 0; y + side <= slide.Info.Height; y += side)
        {
            for (var x = 0; x + side <= slide.Info.Width; x += side)
            {
                slide.Read(level: 0, x, y, side, side, pixels);
                if (CountGlass(pixels) > side * side / 3)
                    continue;

                corners.AddRange(x, y);
                var signal = IsInside(lesions, x + (side / 2), y + (side / 2)) ? Signal : 0;
                features.AddRange(Enumerable.Range(0, Dimension).Select(_ => signal + (float)random.NextGaussian()));
            }
        }

        return ([.. corners], [.. features]);
    }

    private List<BuiltSlide> Paint(double resolution) => [.. PaintedSlideBuilder.Build(new PaintedSlideOptions
    {
        OutputFolder = PathOf("painted"),
        Slides = Slides,
        Width = (int)(SlideMicrons / resolution),
        MicronsPerPixel = resolution,
    })];

    /// <param name="shrinking">What the coordinates are divided by.</param>
    private void WriteBag(string program, BuiltSlide slide, double resolution, int shrinking)
    {
        var side = (int)(TileMicrons / resolution);
        var (corners, features) = Encode(slide, side);
        var tiles = (ulong)corners.Length / 2;
        var values = new H5Dataset(features, fileDims: [tiles, Dimension]);
        var file = new H5File();
        if (program == "stamp")
        {
            file["feats"] = values;
            file["coords"] = new H5Dataset(Array.ConvertAll(corners, pixels => (float)(pixels * resolution)), fileDims: [tiles, 2]);
            file.Attributes = new() { ["stamp_version"] = "2.3.0", ["unit"] = "um", ["tile_size_um"] = (double)TileMicrons };
        }
        else
        {
            var coords = new H5Dataset(Array.ConvertAll(corners, pixels => (long)pixels / shrinking), fileDims: [tiles, 2]);
            if (program == "trident")
                coords.Attributes = new() { ["patch_size"] = 64L, ["patch_size_level0"] = (long)side, ["target_magnification"] = 20L };
            file["features"] = values;
            file["coords"] = coords;
        }

        Directory.CreateDirectory(PathOf(program));
        file.Write(PathOf(program, $"{slide.Patient}.h5"));
    }

    private Task<string> RunAsync(string program) => RunAsync(typed: null, "pilot", PathOf(program), PathOf("painted", "slides.csv"),
        "--outcome", "label", "--slides", PathOf("painted", "slides"), "--encoder", "made-up", "--out", PathOf($"of-{program}"));
}
