namespace Lamella.Bench;

/// <summary>A case book of many cases. Each slide is a large pyramid, whose images are links to a few painted ones.</summary>
internal static class LargeCaseBook
{
    /// <summary>Pixels across a slide's finest level.</summary>
    public const int Width = 60_000;

    private const int Height = 48_000, Levels = 8, Images = 12;

    private static readonly string[] Models = ["Federated", "alder alone", "birch alone"];

    /// <summary>Writes the book.</summary>
    /// <param name="cases">Number of cases in the worklist.</param>
    /// <param name="tiles">Number of tiles for each slide that there is; the first cases have them.</param>
    /// <returns>The address of the page.</returns>
    public static string Write(string folder, int cases, params int[] tiles)
    {
        WritePyramid(folder, Path.Combine(folder, "slides", "large"));
        var random = new RandomStream(1, "pages", Purposes.Synthetic, 0);
        var proof = new FaithfulnessTest("", new MeanInterval(1, 0.5, 1.5), null,
            new ProofCurves(new ProofCurve([0.1, 0.5], [1, 2], [0.1, 0.2]), null), null);
        var book = new CaseBookFolder(folder, new SlideFiles(new Dictionary<string, SlideRecord>()));
        for (var i = 0; i < tiles.Length; i++)
            book.Write(i, Describe(tiles[i], ref random));
        var page = book.Write(new CaseIndex("Large slides", "", "lesion = yes", ["no", "yes"], null,
            [.. Models.Select(m => proof with { Name = m })], [.. Models.Select(_ => 1.0)], [.. Enumerable.Range(0, cases).Select(i =>
                new CaseEntry($"case-{i:D4}", i % 2 == 0 ? "yes" : "no", [.. Models.Select(_ => random.NextDouble())]))]),
            CancellationToken.None);
        return new Uri(page).AbsoluteUri;
    }

    private static CaseData Describe(int tiles, ref RandomStream random)
    {
        var side = Math.Sqrt((double)Width * Height / tiles);
        var columns = (int)(Width / side);
        var contributions = ImmutableArray.CreateBuilder<double[]>();
        foreach (var _ in Models)
        {
            var values = new double[tiles];
            for (var t = 0; t < tiles; t++)
                values[t] = Math.Round(random.NextGaussian(), 3);
            contributions.Add(values);
        }

        var slide = new CaseSlide("slides/large", Width, Height, Levels, side, 0.25,
            [.. Enumerable.Range(0, tiles).Select(t => Math.Round(t % columns * side, 1))],
            [.. Enumerable.Range(0, tiles).Select(t => Math.Round(t / columns * side, 1))], contributions.ToImmutable(), null);
        return new CaseData([slide], [.. Models.Select(_ => ImmutableArray<CaseTile>.Empty)], null);
    }

    private static void WritePyramid(string folder, string pyramid)
    {
        var painted = PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = Path.Combine(folder, "painted"), Slides = 1 });
        using (var slide = SlideOpener.Open(painted[0].File))
            SlidePyramid.Write(slide, 1, Path.Combine(folder, "source"));
        var images = Directory.GetFiles(Path.Combine(folder, "source"), "*_*.jpg", SearchOption.AllDirectories)
            .OrderByDescending(f => new FileInfo(f).Length).Take(Images).ToArray();
        for (var level = 0; level < Levels; level++)
        {
            var side = SlidePyramid.Side << (Levels - 1 - level);
            Directory.CreateDirectory(Path.Combine(pyramid, $"{level}"));
            for (var i = 0; i < Width / side + 1; i++)
            {
                for (var j = 0; j < Height / side + 1; j++)
                    File.CreateSymbolicLink(Path.Combine(pyramid, $"{level}", $"{i}_{j}.jpg"), images[(i + (5 * j)) % images.Length]);
            }
        }
    }
}
