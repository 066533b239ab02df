namespace Lamella.Worker;

/// <summary>
/// Writes a folder that a pathologist opens in a browser: cases with their slides, what each model's result rests on, and whether that
/// stands the test. The folder has tissue and the hospital's own case names: it stays at the hospital.
/// </summary>
/// <param name="models">The models to compare; the first is the main one.</param>
/// <param name="store">The store of the patients' slides; null for maps without pictures.</param>
/// <exception cref="LamellaException">The chosen class does not fit the task.</exception>
public sealed class CaseBook(StudyProtocol protocol, IReadOnlyList<ExplainedModel> models, SlideStore? store, string folder,
    PageChoices choices)
{
    /// <summary>Tiles that are shown for and against a result.</summary>
    private const int TopTiles = 12;

    private readonly SlideFiles files = new(store?.Catalogue.SlidesByName() ?? []);
    private readonly ExplainedOutcome outcome = new(protocol, choices.Class);

    /// <summary>Gets whose patients these are, as a sentence for readers.</summary>
    public required string Patients { get; init; }

    /// <summary>Gets the folder of drawn regions, without which results are also given; null for none.</summary>
    public string? Regions { get; init; }

    /// <summary>Gets all patients of the hospital, among whose tiles similar ones are found; null: those of the page.</summary>
    public IReadOnlyList<Example>? Archive { get; init; }

    /// <summary>Gets the region files that had no effect on the page that was written.</summary>
    public IReadOnlyList<string> UnusedRegions { get; private set; } = [];

    /// <summary>Gets the files of slides that were not where they had been extracted from.</summary>
    internal List<string> MissingSlides { get; } = [];

    /// <summary>Checks that a folder is empty, or has an earlier case book.</summary>
    /// <exception cref="LamellaException">It has other files.</exception>
    public static void RequireFolder(string folder) => CaseBookFolder.Require(folder);

    /// <summary>Chooses patients for the page: first the chosen ones, then those with drawn regions, then others at random.</summary>
    /// <param name="max">Maximum number of patients.</param>
    public IReadOnlyList<Example> Choose(IReadOnlyList<Example> patients, int max)
    {
        var order = Enumerable.Range(0, patients.Count).ToArray();
        new RandomStream(1, "cases", "", 0).Shuffle(order.AsSpan());
        return [.. order.OrderByDescending(i => choices.Patients.Contains(patients[i].PatientId))
            .ThenByDescending(i => HasRegions(patients[i])).Take(max).Order().Select(i => patients[i])];

        bool HasRegions(Example patient) =>
            Regions is not null && PatientBag.Load(patient).SlideNames.Any(slide => files.FindRegions(Regions, slide) is not null);
    }

    /// <summary>Explains patients and writes their pages.</summary>
    /// <param name="patients">The patients, with the tiles of their slides.</param>
    /// <param name="progress">Receives the number of finished patients.</param>
    /// <returns>The path of the page.</returns>
    public string Write(IReadOnlyList<Example> patients, Action<int> progress, CancellationToken cancellation)
    {
        var explained = new List<ModelExplanation>();
        try
        {
            explained.AddRange(models.Select(m => new ModelExplanation(m, m.Protocol ?? protocol, outcome, patients)));
            return Write(patients, explained, progress, cancellation);
        }
        finally
        {
            explained.ForEach(m => m.Dispose());
        }
    }

    private string Write(IReadOnlyList<Example> patients, List<ModelExplanation> explained, Action<int> progress,
        CancellationToken cancellation)
    {
        var (range, attentionRange) = (explained.ConvertAll(_ => new List<double>()), explained.ConvertAll(_ => new List<double>()));
        var (similar, book) = (new SimilarTiles(Archive ?? patients), new CaseBookFolder(folder, files));
        book.Begin();
        var (drawn, withRegions) = (Regions is null ? null : new RegionTest(Regions, files), 0);
        for (var i = 0; i < patients.Count; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            var tiles = PatientBag.Load(patients[i]);
            var explanations = explained.ConvertAll(m => m.Explain(i, tiles.TileLabels));
            for (var m = 0; m < range.Count; m++)
            {
                range[m].AddRange(explanations[m].Contributions.Select(c => Math.Abs((double)c * tiles.Count)));
                attentionRange[m].AddRange(explanations[m].Attention?.Select(a => (double)a * tiles.Count) ?? []);
            }

            var regions = drawn?.Run(tiles, kept =>
            {
                float[] rows = [.. kept.SelectMany(tile => tiles.Row(tile).ToArray())];
                return [.. explained.Select(m => m.ScoreOf(i, rows))];
            });
            withRegions += regions is null ? 0 : 1;
            book.Write(i, AddSlides(book, tiles, explanations, similar, drawn, cancellation) with
            {
                Regions = regions,
                Curves = [.. explained.Zip(explanations, (m, map) => m.Test(i, map.Contributions))],
            });
            progress(i + 1);
        }

        if (Regions is not null && withRegions == 0)
            throw new LamellaException(ErrorCodes.RegionsInvalid, $"No region in '{Regions}' has a tile of these patients.",
                "Name each file like its slide: A007.geojson for A007.svs. If slides in several folders have the same name, put each "
                    + "file in a folder named like its slide's: PATIENT/A007.geojson. A region must cover more than half of a tile.");
        UnusedRegions = drawn?.ListUnused() ?? [];
        var fitted = protocol.Split is CrossValidation ? " The model was fitted to all patients of the study's training hospitals." : "";
        return book.Write(new CaseIndex(protocol.Title, $"{StudyLimits.Research} {protocol.Caution} {Patients}{fitted}".Trim(),
            outcome.Output, outcome.Classes, explained[0].IsMarkedFor,
            [.. explained.Select(m => m.Prove(explained[0].IsMarkedFor))],
            [.. range.Select(EndOf)],
            [.. patients.Select((p, i) => new CaseEntry(p.PatientId, outcome.Of(p.Outcome), [.. explained.Select(m => m.Scores[i])],
                TrainedModel.IsUnlike(protocol, p) is true))])
        {
            Clinical = protocol.Inputs.Clinical,
            AttentionRange = [.. attentionRange.Select(r => r.Count == 0 ? (double?)null : EndOf(r))],
        }, cancellation);
    }

    /// <summary>Gets the value at which colours end: a few tiles may have more.</summary>
    private static double EndOf(List<double> values) => values.Order().ElementAt((int)(0.99 * (values.Count - 1)));

    /// <summary>Describes a patient's slides and tiles, and adds their pictures to the book.</summary>
    private CaseData AddSlides(CaseBookFolder book, FeatureBag tiles, List<TileExplanation> explanations, SimilarTiles similar,
        RegionTest? drawn, CancellationToken cancellation)
    {
        var slideNames = tiles.SlideNames;
        var contributions = explanations.ConvertAll(e => e.Contributions);
        var (slides, top) = (new List<CaseSlide>(), models.Select(_ => new List<CaseTile>()).ToList());
        for (var s = 0; s < slideNames.Count; s++)
        {
            int[] own = [.. Enumerable.Range(0, tiles.Count).Where(t => (tiles.SlideIndex?[t] ?? 0) == s)];
            var (record, side) = (files.Find(slideNames[s]), files.SideOf(tiles, s));
            var places = PlacesOf(tiles, own, side);
            var pictures = book.WriteSlide(slideNames[s], isFullSize: choices.Patients.Contains(tiles.PatientId), cancellation);
            if (pictures is null && record is not null)
                MissingSlides.Add(record.File);
            var pyramid = pictures?.Pyramid ?? Grid(places, side);
            slides.Add(new CaseSlide(pictures?.Name, pyramid.Width, pyramid.Height, pyramid.Levels, side / pyramid.Scale,
                record?.Measures.MicronsPerPixel * pyramid.Scale, [.. places.Select(p => Math.Round(p.X / pyramid.Scale, 1))],
                [.. places.Select(p => Math.Round(p.Y / pyramid.Scale, 1))],
                [.. contributions.Select(OfSlide)],
                tiles.TileLabels is { } truth ? [.. own.Index().Where(t => truth[t.Item] > 0).Select(t => t.Index)] : null)
            {
                Name = record is null ? slideNames[s] : files.NameOf(record),
                HasPlaces = tiles.Places is not null,
                Drawn = [.. drawn?.OutlinesOf(slideNames[s], pyramid.Scale) ?? []],
                Attention = [.. explanations.Select(e => e.Attention is { } attention ? OfSlide(attention) : null)],
            });
            for (var m = 0; m < contributions.Count; m++)
            {
                var ranked = own.Index().OrderByDescending(t => contributions[m][t.Item]).ToList();
                foreach (var (onSlide, tile) in ranked.Take(TopTiles).Concat(ranked.TakeLast(TopTiles)).Distinct())
                {
                    top[m].Add(new CaseTile(s, onSlide, Round(contributions[m][tile] * tiles.Count),
                        book.AddTile(slideNames[s], tiles.Coordinates is { } c ? (c[2 * tile], c[(2 * tile) + 1]) : null, tiles.Contract,
                            isFullSize: true),
                        [.. similar.Find(tiles.PatientId, tiles.Row(tile)).Select(t => new SimilarTile(t.Patient.PatientId,
                            outcome.Of(t.Patient.Outcome), t.Slide, t.Tile, book.AddTile(t.SlideName, t.Place, tiles.Contract)))]));
                }
            }

            var corner = files.ScannedAreaOf(slideNames[s]) is { } area ? (area.X, area.Y) : default;
            if (record is not null && own.Length > 0 && tiles.Coordinates is not null)
                book.AddMap(record, new QuPathMap(side, outcome.Output,
                    [.. own.Zip(places, (t, p) => (p.X - corner.X, p.Y - corner.Y, (double)contributions[0][t] * tiles.Count))],
                    [.. top[0].Where(t => t.Slide == s).Select(t => t.Tile)]));

            double[] OfSlide(float[] values) => [.. own.Select(t => Round(values[t] * tiles.Count))];
        }

        return new CaseData([.. slides], [.. top.Select(t => t.Where(x => x.Contribution > 0).OrderByDescending(x => x.Contribution)
            .Take(TopTiles).Concat(t.Where(x => x.Contribution < 0).OrderBy(x => x.Contribution).Take(TopTiles)).ToImmutableArray())],
            Regions: null);
    }

    /// <summary>Gets where tiles are on their slide; a square of them in their own order if the bag does not say.</summary>
    private static (double X, double Y)[] PlacesOf(FeatureBag tiles, int[] own, double side)
    {
        var columns = (int)Math.Ceiling(Math.Sqrt(own.Length));
        return tiles.Places is { } at ? [.. own.Select(t => ((double)at[2 * t], (double)at[(2 * t) + 1]))]
            : [.. own.Index().Select(t => (t.Index % columns * side, t.Index / columns * side))];
    }

    /// <summary>Gets the extent of a slide that is missing, from its tiles.</summary>
    private static SlidePyramid Grid((double X, double Y)[] places, double side) => new(
        (int)Math.Ceiling(places.Select(p => p.X).DefaultIfEmpty().Max() + side),
        (int)Math.Ceiling(places.Select(p => p.Y).DefaultIfEmpty().Max() + side), 1, 1);

    private static double Round(double value) => value == 0 ? 0 : double.Parse(value.ToString("G4"));
}
