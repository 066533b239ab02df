namespace Lamella.Pages.Tests;

/// <summary>Patients with painted slides, and three models with random weights.</summary>
internal sealed class PaintedPatients : IDisposable
{
    /// <summary>Paints the slides and extracts their features.</summary>
    /// <param name="hasFolders">Whether each patient has a folder, in which the slide is called <c>A1.tif</c>.</param>
    public PaintedPatients(string folder, int count, bool hasFolders = false, int maxTiles = 10_000)
    {
        var painted = Path.Combine(folder, "painted");
        Slides = PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = painted, Slides = count, Width = 1536 });
        if (hasFolders)
            Slides = [.. Slides.Select(s => s with { File = Move(s.File, s.Patient), TruthFile = Move(s.TruthFile, s.Patient) })];
        var contract = new ExtractionContract { MaxTiles = maxTiles, Sampling = TileSampling.Spread };
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        Store = SlideStore.OpenForWriting(Path.Combine(folder, "store"), contract);
        Extractor.Run(new ExtractionJob
        {
            SlideFolder = Path.Combine(painted, "slides"),
            Contract = contract,
            Encoder = encoder,
            RegionFolder = Path.Combine(painted, "truth"),
            TruthClass = "Tumor",
        }, Store);

        Protocol = SampleStudy.Of("Lesions", [new SiteId("alder")]) with
        {
            Caution = "Painted slides: no real tissue.",
            Task = new BinaryTask("lesion", "yes"),
            Dictionary = [new Variable { Name = "lesion", Type = VariableType.Code, KnownAt = KnownAt.Later, Codes = ["no", "yes"] }],
            Inputs = new InputSpec { Bags = new BagInput { Dimension = encoder.Dimension } },
            Model = HeadPresets.Create("deepmil"),
            Reporting = new ReportingSpec { TileCategories = ["lesion", "stroma"] },
        };
        var records = Store.Catalogue.Slides().ToDictionary(s => s.File);
        var bags = BagStore.Open(Store.BagFolder, new BagStoreOptions
        {
            Bags = [.. Slides.Select(s => new BagOfPatient(Path.Combine(Store.BagFolder, $"{records[s.File].Slide}.h5"), s.Patient))],
        });
        All = [.. Slides.Select(s => new Example(s.Patient, default, new PatientBag(
            new StoredBag(bags, s.Patient, bags.Load(s.Patient).Count, encoder.Dimension), scale: null), new Outcome(s.Positive ? 1 : 0)))];
        var weights = UpdateLayout.ShapeOf(Protocol).Manifest.TotalCount;
        string[] names = ["Federated", "alder alone", "birch alone"];
        Models = [.. names.Select((name, i) => new ExplainedModel(name, RandomWeights(weights, i)))];
    }

    public IReadOnlyList<BuiltSlide> Slides { get; }

    public SlideStore Store { get; }

    public StudyProtocol Protocol { get; }

    public ExplainedModel[] Models { get; }

    public Example[] All { get; }

    public void Dispose() => Store.Dispose();

    private static string Move(string file, string patient)
    {
        var moved = Path.Combine(Path.GetDirectoryName(file)!, patient, "A1" + Path.GetExtension(file));
        Directory.CreateDirectory(Path.GetDirectoryName(moved)!);
        File.Move(file, moved);
        return moved;
    }

    private static float[] RandomWeights(int count, int model)
    {
        var random = new RandomStream(1, "pages", Purposes.Synthetic, (ulong)model);
        return [.. Enumerable.Range(0, count).Select(_ => 0.1f * (float)random.NextGaussian())];
    }
}
