using System.Numerics;

namespace Lamella.Worker;

/// <summary>
/// Finds slides, and names files like them. Many archives have the same file names in each patient's folder, so a slide is known by the
/// end of its path that no other slide has.
/// </summary>
internal sealed class SlideFiles
{
    /// <summary>No tile has fewer pixels on a side.</summary>
    private const int MinSide = 16;

    private readonly IReadOnlyDictionary<string, SlideRecord> slides;
    private readonly Dictionary<string, int> slidesByEnd;

    /// <summary>Number of folders, from the root, that all slides are in.</summary>
    private readonly int sharedFolders;

    /// <param name="slides">All slides of the hospital by their names in bags.</param>
    public SlideFiles(IReadOnlyDictionary<string, SlideRecord> slides)
    {
        this.slides = slides;
        string[][] paths = [.. slides.Values.Select(s => Split(s.File))];
        slidesByEnd = paths.SelectMany(p => p.Select((_, i) => EndOf(p, i))).CountBy(end => end).ToDictionary();
        sharedFolders = paths.Length == 0 ? 0
            : Enumerable.Range(0, paths.Min(p => p.Length) - 1).TakeWhile(i => paths.All(p => p[i] == paths[0][i])).Count();
    }

    /// <summary>Gets what finds the slides' files.</summary>
    public SlideLocator Locator { get; init; } = SlideLocator.OnDisk;

    /// <summary>Gets the side of each slide's tiles where no contract tells it.</summary>
    private Dictionary<string, double> Sides { get; init; } = [];

    /// <summary>Knows the slides of a store, or else those that were found for another program's bags.</summary>
    public static SlideFiles Of(SlideStore? store, IReadOnlyDictionary<string, PlacedSlide>? placed, SlideLocator locator)
    {
        if (placed is null)
            return new SlideFiles(store?.Catalogue.SlidesByName() ?? []) { Locator = locator };

        var records = placed.ToDictionary(slide => slide.Key, slide => new SlideRecord
        {
            File = slide.Value.File,
            Slide = slide.Key,
            Measures = new SlideMeasures { MicronsPerPixel = slide.Value.MicronsPerPixel },
        });
        return new SlideFiles(records) { Sides = placed.ToDictionary(slide => slide.Key, slide => slide.Value.TileSide) };
    }

    /// <summary>Gets a slide's record; null if the store has none.</summary>
    public SlideRecord? Find(string slide) => slides.GetValueOrDefault(slide);

    /// <summary>Gets the part of a slide that was scanned; null if unknown. Rows of earlier releases leave that to the slide.</summary>
    public ScannedArea? ScannedAreaOf(string slide)
    {
        var record = Find(slide);
        if (record is not { Measures.ScannedArea: null } || !File.Exists(record.File))
            return record?.Measures.ScannedArea;
        using var opened = SlideOpener.Open(record.File);
        return opened.Info.ScannedArea;
    }

    /// <summary>Gets the side of a slide's tiles in level-0 pixels.</summary>
    /// <param name="contract">How tiles were cut.</param>
    public double SideOf(string slide, FeatureContract contract)
    {
        if (Sides.TryGetValue(slide, out var side))
            return side;
        return contract.TileSize * contract.MicronsPerPixel / (Find(slide)?.Measures.MicronsPerPixel ?? 1);
    }

    /// <summary>Gets the same for a slide of a bag. Without the slide, its resolution is unknown, and the grid of tiles tells.</summary>
    /// <param name="slide">Number of the slide in the bag.</param>
    public double SideOf(FeatureBag tiles, int slide)
    {
        var side = SideOf(tiles.SlideNames[slide], tiles.Contract);
        if (Find(tiles.SlideNames[slide]) is not null || tiles.Places is not { } at)
            return side;
        var own = Enumerable.Range(0, tiles.Count).Where(t => (tiles.SlideIndex?[t] ?? 0) == slide).ToList();
        int[] gaps = [.. GapsAlong(0), .. GapsAlong(1)];

        // In a sample, no two tiles may be neighbours. Places that were rounded have no common step.
        var step = gaps.Aggregate(0, (a, b) => (int)BigInteger.GreatestCommonDivisor(a, b));
        return gaps.Length == 0 ? side : step >= MinSide ? step : gaps.Min();

        IEnumerable<int> GapsAlong(int axis) => own.GroupBy(t => at[(2 * t) + 1 - axis], t => at[(2 * t) + axis])
            .Select(line => line.Distinct().Order().ToList()).SelectMany(line => line.Zip(line.Skip(1), (a, b) => b - a));
    }

    /// <summary>Gets the part of a slide that a tile covers, in level-0 pixels. Oblong pixels make it oblong.</summary>
    /// <inheritdoc cref="SideOf(FeatureBag, int)" path="/param"/>
    public (double Across, double Down) ExtentOf(FeatureBag tiles, int slide)
    {
        // The side counts pixels of the mean size, and a pixel is 'aspect' times as wide as it is high.
        var aspect = Find(tiles.SlideNames[slide])?.Measures.PixelAspect ?? 1;
        var down = SideOf(tiles, slide) * (1 + aspect) / 2;
        return (down / aspect, down);
    }

    /// <summary>
    /// Gets the path for files about a slide: that of the slide in the folder of all slides, with more folders if another slide's path ends
    /// in the same.
    /// </summary>
    public string NameOf(SlideRecord slide)
    {
        var path = Split(slide.File);
        return Enumerable.Range(0, sharedFolders + 1).Reverse().Select(i => EndOf(path, i)).FirstOrDefault(IsUnique) ?? EndOf(path, 0);
    }

    /// <summary>Gets a slide's region file, by the longest end of its path; null without one.</summary>
    /// <param name="folder">The folder of region files.</param>
    public string? FindRegions(string folder, string slide)
    {
        var path = Split(Find(slide)?.File ?? slide);
        return path.Select((_, i) => EndOf(path, i)).Where((end, i) => i == sharedFolders || IsUnique(end))
            .Select(end => RegionFiles.FindExact(folder, end)).FirstOrDefault(file => file is not null);
    }

    private bool IsUnique(string end) => slidesByEnd.GetValueOrDefault(end) <= 1;

    private static string EndOf(string[] path, int start) => string.Join('/', path[start..]);

    private static string[] Split(string file) => file[Path.GetPathRoot(file)!.Length..].Split(Path.DirectorySeparatorChar);
}
