namespace Lamella.Worker;

/// <summary>Tests what drawn regions mean to a result: scores a patient without their tiles, and with them alone.</summary>
/// <param name="folder">Region files, named like the slides.</param>
internal sealed class RegionTest(string folder, SlideFiles files)
{
    /// <summary>Share of a tile above which it belongs to a region.</summary>
    private const double InsideShare = 0.5;

    /// <summary>Number of random draws beside the regions. One region in ten of scattered tiles would lie outside them all.</summary>
    private const int Draws = 19;

    private readonly HashSet<string> used = [];

    /// <summary>Lists the files that have covered no tile so far.</summary>
    public IReadOnlyList<string> ListUnused() => RegionFiles.ListExcept(folder, used);

    /// <summary>Scores a patient; null if no region has a tile.</summary>
    /// <param name="score">Scores the patient with some tiles only, by each model.</param>
    public RegionScores? Run(FeatureBag tiles, Func<IReadOnlyList<int>, double[]> score)
    {
        var slides = tiles.SlideNames;
        var regions = slides.Select(Read).ToList();
        if (tiles.Coordinates is null && regions.FindIndex(drawn => drawn is not null) is >= 0 and var first)
            throw new LamellaException(ErrorCodes.RegionsInvalid, $"The regions in '{files.FindRegions(folder, slides[first])}' are in "
                + "pixels, but the slide's bag does not state the pixels of its tiles.", "Remove --without, or use bags of Lamella, CLAM "
                + "(h5_files) or TRIDENT.");
        var inside = FindInside(tiles, tiles.Coordinates, regions, files);
        used.UnionWith(inside.Select(t => slides[tiles.SlideIndex?[t] ?? 0]).Distinct().Select(s => files.FindRegions(folder, s)!));
        return Compare(tiles.Count, inside, score, hasControl: true);
    }

    /// <summary>Lists the tiles that belong to regions.</summary>
    /// <param name="places">The tiles' corners as x, y, x, y, ...; null if unknown.</param>
    /// <param name="regions">The regions of each slide; null for none.</param>
    public static int[] FindInside(FeatureBag tiles, int[]? places, IReadOnlyList<Regions?> regions, SlideFiles files)
    {
        var extents = regions.Select((_, slide) => files.ExtentOf(tiles, slide)).ToList();
        return places is null ? [] : [.. Enumerable.Range(0, tiles.Count).Where(t =>
        {
            var (slide, x, y) = (tiles.SlideIndex?[t] ?? 0, places[2 * t], places[(2 * t) + 1]);
            return regions[slide]?.Coverage(null, x, y, x + extents[slide].Across, y + extents[slide].Down) > InsideShare;
        })];
    }

    /// <summary>Scores a patient without some tiles, and with them alone; null for none.</summary>
    /// <param name="score">Scores the patient with some tiles only, by each model.</param>
    /// <param name="hasControl">Whether as many random tiles are taken away too.</param>
    public static RegionScores? Compare(int tiles, int[] inside, Func<IReadOnlyList<int>, double[]> score, bool hasControl)
    {
        int[] outside = [.. Enumerable.Range(0, tiles).Except(inside)];
        return inside.Length == 0 ? null : new RegionScores(inside.Length, outside.Length == 0 ? null : score(outside), score(inside),
            outside.Length == 0 || !hasControl ? null : ScoreControl(tiles, outside.Length, score));
    }

    /// <summary>Gets the outlines of a slide's regions, each as x, y, x, y, ...</summary>
    /// <param name="scale">Level-0 pixels for one of the result.</param>
    public IEnumerable<double[]> OutlinesOf(string slide, double scale) => (Read(slide)?.Items ?? []).SelectMany(r => r.Polygons)
        .SelectMany(p => p.Rings).Select(ring => ring.SelectMany(v => new[] { v.X, v.Y }).Select(v => Math.Round(v / scale, 1)).ToArray());

    /// <summary>
    /// Gets each model's lowest and highest result with some tiles, drawn from all. Sparing the regions would make them weigh more.
    /// </summary>
    private static double[][] ScoreControl(int tiles, int kept, Func<IReadOnlyList<int>, double[]> score)
    {
        var draws = Enumerable.Range(0, Draws).Select(draw =>
        {
            int[] order = [.. Enumerable.Range(0, tiles)];
            new RandomStream(1, "regions", "control", (ulong)draw).Shuffle(order.AsSpan());
            return score([.. order.Take(kept).Order()]);
        }).ToList();
        return [.. draws[0].Select((_, model) => new[] { draws.Min(scores => scores[model]), draws.Max(scores => scores[model]) })];
    }

    private Regions? Read(string slide)
    {
        if (files.FindRegions(folder, slide) is not { } path)
            return null;
        try
        {
            var regions = RegionFiles.Read(path);
            return files.ScannedAreaOf(slide) is { } area ? regions.PlaceOn(area) : regions;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.RegionsInvalid)
        {
            throw new LamellaException(fault.Code, $"'{path}': {fault.Fault}", fault.Remedy, fault);
        }
    }
}
