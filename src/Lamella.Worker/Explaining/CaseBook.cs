namespace Lamella.Worker;

/// <summary>
/// Writes a folder that a pathologist opens in a browser: cases with their slides, what each model's result rests on, and whether that
/// stands the test. The folder has tissue and the hospital's own case names: it stays at the hospital.
/// </summary>
/// <param name="models">The models to compare; the first is the main one.</param>
/// <param name="store">The store of the patients' slides; null for maps without pictures.</param>
/// <exception cref="LamellaException">The chosen class does not fit the task.</exception>
internal sealed class CaseBook(StudyProtocol protocol, IReadOnlyList<ExplainedModel> models, SlideStore? store, string folder,
    PageChoices choices)
{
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

    /// <summary>Gets why slides of an archive have no pictures; null if all have.</summary>
    internal string? ArchiveNotice { get; private set; }

    /// <summary>Gets what finds the slides' files.</summary>
    internal SlideLocator Locator { get; init; } = SlideLocator.OnDisk;

    /// <inheritdoc cref="SiteMap.Placed"/>
    internal IReadOnlyDictionary<string, PlacedSlide>? Placed { get; init; }

    private SlideFiles Files => field ??= SlideFiles.Of(store, Placed, Locator);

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
            Regions is not null && PatientBag.Load(patient).SlideNames.Any(slide => Files.FindRegions(Regions, slide) is not null);
    }

    /// <summary>Explains patients and writes their pages.</summary>
    /// <param name="patients">The patients, with the tiles of their slides.</param>
    /// <param name="progress">Receives the number of finished patients.</param>
    /// <returns>The path of the page.</returns>
    public string Write(IReadOnlyList<Example> patients, Action<int> progress, CancellationToken cancellation)
    {
        using var explained = new ExplainedPatients(protocol, models, outcome, patients);
        var book = new CaseBookFolder(folder, Files);
        var describer = new CaseDescriber(Files, outcome, new SimilarTiles(Archive ?? patients), book);
        book.Begin();
        var (drawn, withRegions) = (Regions is null ? null : new RegionTest(Regions, Files), 0);
        for (var i = 0; i < patients.Count; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            var tiles = PatientBag.Load(patients[i]);
            var explanations = explained.Explain(i, tiles);
            var regions = drawn?.Run(tiles, kept => explained.Score(i, tiles, kept));
            withRegions += regions is null ? 0 : 1;
            var data = describer.Describe(tiles, explanations, drawn, choices.Patients.Contains(tiles.PatientId), cancellation);
            ArchiveNotice ??= data.Notice;
            book.Write(i, book.AddFigures(tiles.PatientId, data) with
            {
                Regions = regions,
                Curves = explained.Test(i, explanations),
            });
            progress(i + 1);
        }

        if (Regions is not null && withRegions == 0)
            throw new LamellaException(ErrorCodes.RegionsInvalid, $"No region in '{Regions}' has a tile of these patients.",
                "Name each file like its slide: A007.geojson for A007.svs. If slides in several folders have the same name, put each "
                    + "file in a folder named like its slide's: PATIENT/A007.geojson. A region must cover more than half of a tile.");
        UnusedRegions = drawn?.ListUnused() ?? [];
        MissingSlides.AddRange(describer.MissingSlides);
        return book.Write(explained.ToIndex(Patients), cancellation);
    }

    /// <summary>Explains patients by the main model, and writes only the files for QuPath.</summary>
    /// <inheritdoc cref="Write" path="/param"/>
    public void WriteMaps(IReadOnlyList<Example> patients, Action<int> progress, CancellationToken cancellation)
    {
        using var explained = new ExplainedPatients(protocol, [models[0]], outcome, patients);
        var book = new CaseBookFolder(folder, Files);
        var maps = new QuPathMapper(Files, outcome, book);
        foreach (var (place, patient) in patients.Index())
        {
            cancellation.ThrowIfCancellationRequested();
            var tiles = PatientBag.Load(patient);
            maps.Add(tiles, explained.Explain(place, tiles)[0].Contributions);
            progress(place + 1);
        }

        book.WriteMaps(explained.MainRange);
    }
}
