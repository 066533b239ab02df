namespace Lamella.Worker;

/// <summary>Describes a patient's slides, maps and decisive tiles as the page of cases reads them.</summary>
/// <param name="book">Receives the pictures that the page needs.</param>
internal sealed class CaseDescriber(SlideFiles files, ExplainedOutcome outcome, SimilarTiles similar, ICasePictures book)
{
    /// <summary>Tiles that are shown for and against a result.</summary>
    public const int TopTiles = 12;

    /// <summary>Pixels on each side of a tile's picture, and the most at full size.</summary>
    private const int TilePixels = 224, MaxTilePixels = 2048;

    /// <summary>Gets the files of slides that were not where they had been extracted from.</summary>
    public List<string> MissingSlides { get; } = [];

    /// <summary>Describes a patient's slides and tiles, and names their pictures.</summary>
    public CaseData Describe(FeatureBag tiles, List<TileExplanation> explanations, RegionTest? drawn, bool isFullSize,
        CancellationToken cancellation)
    {
        var slideNames = tiles.SlideNames;
        var contributions = explanations.ConvertAll(e => e.Contributions);
        var (slides, top) = (new List<CaseSlide>(), explanations.Select(_ => new List<CaseTile>()).ToList());
        string? notice = null;
        for (var s = 0; s < slideNames.Count; s++)
        {
            var own = ListTiles(tiles, s);
            var (record, side) = (files.Find(slideNames[s]), files.SideOf(tiles, s));
            var extent = files.ExtentOf(tiles, s);
            var places = PlacesOf(tiles, own, side);
            var pictures = record is null ? null : AddSlide(record, slideNames[s], isFullSize, ref notice, cancellation);
            var pyramid = pictures?.Pyramid ?? Grid(places, side);
            slides.Add(new CaseSlide(pictures?.Name, pyramid.Width, pyramid.Height, pyramid.Levels, side / pyramid.Scale,
                record?.Measures.MicronsPerPixel * pyramid.Scale, [.. places.Select(p => Math.Round(p.X / pyramid.Scale, 1))],
                [.. places.Select(p => Math.Round(p.Y / pyramid.Scale, 1))],
                [.. contributions.Select(OfSlide)],
                tiles.TileLabels is { } truth ? [.. own.Index().Where(t => truth[t.Item] > 0).Select(t => t.Index)] : null)
            {
                Name = record is null ? slideNames[s] : files.NameOf(record),
                Across = extent.Across / pyramid.Scale,
                Down = extent.Down / pyramid.Scale,
                HasPlaces = tiles.Places is not null,
                Unread = Math.Max(0, (record?.Measures.TilesFound ?? 0) - own.Length),
                Drawn = [.. drawn?.OutlinesOf(slideNames[s], pyramid.Scale) ?? []],
                Attention = [.. explanations.Select(e => e.Attention is { } attention ? OfSlide(attention) : null)],
            });
            for (var m = 0; m < contributions.Count; m++)
            {
                var ranked = own.Index().OrderByDescending(t => contributions[m][t.Item]).ToList();
                foreach (var (onSlide, tile) in ranked.Take(TopTiles).Concat(ranked.TakeLast(TopTiles)).Distinct())
                {
                    top[m].Add(new CaseTile(s, onSlide, Round(contributions[m][tile] * tiles.Count),
                        AddTile(slideNames[s], tiles.Coordinates is { } c ? (c[2 * tile], c[(2 * tile) + 1]) : null, tiles.Contract,
                            isShown: pictures is not null),
                        [.. similar.Find(tiles.PatientId, tiles.Row(tile)).Select(t => new SimilarTile(t.Patient.PatientId,
                            outcome.Of(t.Patient.Outcome), t.Slide, t.Tile, AddTile(t.SlideName, t.Place, tiles.Contract)))]));
                }
            }

            double[] OfSlide(float[] values) => [.. own.Select(t => Round(values[t] * tiles.Count))];
        }

        new QuPathMapper(files, outcome, book).Add(tiles, contributions[0]);
        return new CaseData([.. slides], [.. top.Select(t => t.Where(x => x.Contribution > 0).OrderByDescending(x => x.Contribution)
            .Take(TopTiles).Concat(t.Where(x => x.Contribution < 0).OrderBy(x => x.Contribution).Take(TopTiles)).ToImmutableArray())],
            Regions: null)
        { Notice = notice };
    }

    /// <summary>Lists the numbers that a slide's tiles have in their bag.</summary>
    public static int[] ListTiles(FeatureBag tiles, int slide) =>
        [.. Enumerable.Range(0, tiles.Count).Where(tile => (tiles.SlideIndex?[tile] ?? 0) == slide)];

    /// <summary>Gets where tiles are on their slide; a square of them in their own order if the bag does not say.</summary>
    public static (double X, double Y)[] PlacesOf(FeatureBag tiles, int[] own, double side)
    {
        var columns = (int)Math.Ceiling(Math.Sqrt(own.Length));
        return tiles.Places is { } at ? [.. own.Select(t => ((double)at[2 * t], (double)at[(2 * t) + 1]))]
            : [.. own.Index().Select(t => (t.Index % columns * side, t.Index / columns * side))];
    }

    /// <summary>Names a slide's pictures; null if its file is missing.</summary>
    /// <param name="notice">Receives why an archive did not deliver it.</param>
    private (string Name, SlidePyramid Pyramid)? AddSlide(SlideRecord record, string slide, bool isFullSize, ref string? notice,
        CancellationToken cancellation)
    {
        try
        {
            if (files.Locator.CanLocate(record))
                return book.AddSlide(record, slide, isFullSize, cancellation);
            if (record.IsArchived)
                notice = "A slide has no picture, because it is in an archive. The policy in use must name that archive.";
            else
                MissingSlides.Add(record.File);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ArchiveFailed)
        {
            notice = $"A slide has no picture. {fault.Fault} {fault.Remedy}";
        }

        return null;
    }

    /// <summary>Names a tile's picture; null if the slide or the place is unknown.</summary>
    /// <param name="place">The tile's corner in level-0 pixels; null if unknown.</param>
    /// <param name="contract">How tiles were cut.</param>
    /// <param name="isShown">Whether its slide is shown. The picture then has full size; no other slide is fetched for a tile.</param>
    private string? AddTile(string slide, (int X, int Y)? place, FeatureContract contract, bool isShown = false)
    {
        if (place is not var (x, y) || files.Find(slide) is not { } record || !(isShown || File.Exists(record.File)))
            return null;
        var side = files.SideOf(slide, contract);
        return book.AddTile(record, slide, x, y, side,
            isShown ? Math.Clamp((int)Math.Round(side), TilePixels, MaxTilePixels) : TilePixels);
    }

    /// <summary>Gets the extent of a slide that is missing, from its tiles.</summary>
    private static SlidePyramid Grid((double X, double Y)[] places, double side) => new(
        (int)Math.Ceiling(places.Select(p => p.X).DefaultIfEmpty().Max() + side),
        (int)Math.Ceiling(places.Select(p => p.Y).DefaultIfEmpty().Max() + side), 1, 1);

    private static double Round(double value) => value == 0 ? 0 : double.Parse(value.ToString("G4"));
}
