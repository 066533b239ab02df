namespace Lamella.Worker;

/// <summary>
/// Draws the tiles that decide a model's results and as many at random, and writes a page on which pathologists name their tissue without
/// knowing which is which. The page has tissue: it stays at the hospital.
/// </summary>
/// <remarks>
/// Readers are blinded, because whoever knows the decisive tiles sees in them what she expects. A model that looks for tumour gives
/// fat the lowest scores, although all patients have fat. So random tiles replace a direction that hardly explains the predictions.
/// </remarks>
/// <param name="store">The store of the patients' slides; null for the bags of another program.</param>
/// <param name="folder">The folder for page and key.</param>
/// <param name="nameKey">Key for the patients' pseudonyms.</param>
internal sealed class TileReview(StudyProtocol protocol, ExplainedModel model, SlideStore? store, TileReviewFolder folder,
    byte[] nameKey)
{
    /// <summary>Gets the hash of the study, which may have more models than this one.</summary>
    public string Study { get; init; } = ProtocolEncoding.Hash(protocol);

    /// <summary>Gets what finds the slides' files.</summary>
    internal SlideLocator Locator { get; init; } = SlideLocator.OnDisk;

    /// <summary>Gets the kinds of tissue among which readers choose.</summary>
    internal ImmutableArray<string> Kinds { get; init; } = TissueKinds.Offer(protocol);

    /// <summary>Gets the model's output that is explained.</summary>
    internal int Output { get; init; }

    /// <inheritdoc cref="TilesJob.Counted"/>
    internal ImmutableHashSet<string>? Counted { get; init; }

    /// <inheritdoc cref="TilesJob.SkipsPictures"/>
    internal bool SkipsPictures { get; init; }

    /// <summary>Pixels on each side of a picture.</summary>
    private const int Pixels = 512;

    /// <summary>Sides of a tile across the picture of its surroundings.</summary>
    private const int Surroundings = 6;

    /// <inheritdoc cref="SiteMap.Placed"/>
    internal IReadOnlyDictionary<string, PlacedSlide>? Placed { get; init; }

    private SlideFiles Slides => field ??= SlideFiles.Of(store, Placed, Locator);

    /// <summary>Writes the folder.</summary>
    /// <param name="modelSha256">SHA-256 of the model's file.</param>
    /// <param name="patients">The site's test patients.</param>
    /// <param name="maxPatients">Maximum number of patients: those with the highest and the lowest predictions.</param>
    /// <param name="tilesPerPatient">Maximum number of a patient's decisive tiles; as many are random.</param>
    /// <param name="seed">Seed of all draws.</param>
    /// <param name="progress">Receives the number of finished patients.</param>
    /// <returns>The path of the page.</returns>
    /// <exception cref="LamellaException">The patients are too few, or a slide is missing.</exception>
    public string Write(SiteId site, string modelSha256, IReadOnlyList<Example> patients, int maxPatients, int tilesPerPatient, ulong seed,
        Action<int> progress, CancellationToken cancellation)
    {
        var shape = UpdateLayout.ShapeOf(protocol);
        using var bags = new BagCache(0);
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, bags: bags);
        var draw = new ReviewDraw(new PatientExplainer(shape, trainer, model.Weights, Output), maxPatients, tilesPerPatient);
        var uncounted = patients.Where(patient => Counted?.Contains(PatientPseudonym.Of(nameKey, patient.PatientId)) is not true).ToList();
        var chosen = draw.Choose(uncounted, new RandomStream(seed, site, "tile-review", 0), done =>
        {
            cancellation.ThrowIfCancellationRequested();
            progress(done);
        });
        RequireEnough(chosen, counted: patients.Count - uncounted.Count);

        DrawnTile[] tiles = [.. chosen.SelectMany(Locate)];
        new RandomStream(seed, site, "tile-review-order", 0).Shuffle(tiles.AsSpan());

        var marks = SkipsPictures ? [] : WritePictures(tiles, cancellation);
        var key = new TileKey(Study, modelSha256, site, Kinds,
            [.. tiles.Select(t => new KeyedTile(t.Patient, t.Kind))])
        {
            Patients = [.. chosen.Select(own => PatientPseudonym.Of(nameKey, own.Patient.PatientId))],
            Nonce = RandomNumberGenerator.GetHexString(32),
        };
        folder.Save(key);
        folder.Save(tiles.Select(t => t.Features));
        folder.SavePlaces(tiles.Select(t => new TilePlace(t.Slide.Slide, t.X, t.Y, t.Side)));
        folder.SaveGalleries(TileClusters.Group(key.Tiles, [.. tiles.Select(t => t.Features)]));
        var script = JsonSerializer.Serialize(new ReviewPage(key.Id, protocol.Title, Kinds, marks), ReviewPage.Format);
        DurableFile.ReplaceText(Path.Combine(folder.Readers, TileReviewFolder.Index), $"review.open({script});\n");
        ViewerFiles.WriteTo(folder.Readers, TileReviewFolder.Viewer);
        return folder.Page;
    }

    /// <summary>Refuses a review whose counts could not leave, before a pathologist spends time on it.</summary>
    /// <param name="counted">The number of patients who were left out because other studies count them.</param>
    private void RequireEnough(List<ChosenTiles> chosen, int counted)
    {
        var needed = Counted is null ? 1 : TissueQuestion.GetMinPatients(protocol);
        if (chosen.Count < needed)
            throw TissueQuestion.RefuseFew(needed, chosen.Count, counted);
    }

    /// <summary>Finds a patient's tiles on their slides.</summary>
    /// <param name="number">The patient's number in the key.</param>
    private IEnumerable<DrawnTile> Locate(ChosenTiles chosen, int number)
    {
        var tiles = PatientBag.Load(chosen.Patient);
        return [.. chosen.Decisive.Select(t => Tile(t, chosen.Kind)), .. chosen.Random.Select(t => Tile(t, TileKind.Random))];

        DrawnTile Tile(int tile, TileKind kind)
        {
            var name = tiles.SlideNames[tiles.SlideIndex?[tile] ?? 0];
            if (tiles.Coordinates is null || Slides.Find(name) is not { } slide || !Locator.CanLocate(slide))
                throw new LamellaException(ErrorCodes.FileMissing, "A slide of a patient is missing, so its tiles cannot be shown.",
                    "The slides must be where they were extracted, and the viewer sees only the site's data folder. "
                    + "For an archive, the policy must name it.");
            return new DrawnTile(number, kind, tiles.Row(tile).ToArray(), slide, tiles.Coordinates[2 * tile],
                tiles.Coordinates[(2 * tile) + 1], Slides.SideOf(name, tiles.Contract));
        }
    }

    /// <summary>
    /// Writes the picture of each tile and that of its surroundings. Names are numbers in the readers' order, and all files have the same
    /// date, so that neither tells which tiles belong together.
    /// </summary>
    /// <returns>Where each tile is in its surroundings: left, top and side as shares of the picture.</returns>
    private ImmutableArray<double[]> WritePictures(DrawnTile[] tiles, CancellationToken cancellation)
    {
        var marks = new double[tiles.Length][];
        foreach (var group in tiles.Index().GroupBy(t => t.Item.Slide))
        {
            using var slide = SlideOpener.Open(Locator.Locate(group.Key, cancellation), cancellationToken: cancellation);
            foreach (var (i, tile) in group)
            {
                cancellation.ThrowIfCancellationRequested();
                var side = Math.Min(tile.Side * Surroundings, Math.Min(slide.Info.Width, slide.Info.Height));
                var (left, top) = (Start(tile.X, slide.Info.Width), Start(tile.Y, slide.Info.Height));
                Write(i, isAround: false, tile.X, tile.Y, tile.Side);
                Write(i, isAround: true, left, top, side);
                marks[i] = [Share(tile.X - left), Share(tile.Y - top), Share(tile.Side)];

                // The tile is in the middle, except at the slide's edge.
                double Start(double at, double length) => Math.Max(0, Math.Min(at - ((side - tile.Side) / 2), length - side));
                double Share(double length) => Math.Round(length / side, 4);
            }

            void Write(int tile, bool isAround, double x, double y, double side)
            {
                var path = Path.Combine(folder.Readers, TileReviewFolder.PictureOf(tile, isAround));
                SlidePyramid.WriteSquare(slide, x, y, side, Pixels, path);
                File.SetLastWriteTimeUtc(path, DateTime.UnixEpoch);
            }
        }

        return [.. marks];
    }

    /// <summary>A tile with its place on the slide, in level-0 pixels.</summary>
    private sealed record DrawnTile(int Patient, TileKind Kind, float[] Features, SlideRecord Slide, double X, double Y, double Side);
}
