using Lamella.Worker;

namespace Lamella.Pathology.Tests;

/// <summary>The trial before an extraction. The benchmark "overnight" checks its time.</summary>
public sealed class TrialTests : ExtractionTests
{
    private readonly SlideZoo zoo;

    public TrialTests() => zoo = new SlideZoo(Slides);

    [Fact]
    public void It_counts_only_what_remains_and_creates_no_store()
    {
        zoo.Good();
        var first = Try();
        Assert.False(Directory.Exists(Store));
        Assert.Equal((1, Extract().Tiles, null), (first.Slides, first.Tiles, first.Cosine));
        Assert.Equal(new ExtractionTrial(0, 0, TimeSpan.Zero, null), Try());

        zoo.ThirdLevels();
        zoo.TextAsSvs();
        var rest = Try();

        Assert.Equal((2, Extract().Tiles), (rest.Slides, rest.Tiles));
    }

    [Fact]
    public void Twelve_slides_represent_all_by_their_sizes()
    {
        for (var size = 1; size <= 36; size++)
            File.WriteAllBytes(SlideOf($"{size}.svs"), new byte[size]);
        using var encoder = new BuiltInEncoder(Contract.TileSize, Contract.MicronsPerPixel);

        var chosen = TrialSlides.Choose(new() { SlideFolder = Slides, Contract = Contract, Encoder = encoder }, null, default).ToList();

        Assert.Equal(Enumerable.Range(0, 12).Select(i => $"{(3 * i) + 2}.svs"), chosen.Select(slide => slide.File));
        Assert.Equal([0.5, 1, 1.5], chosen[0].Sizes);
    }

    [Fact]
    public async Task An_archive_delivers_four_slides_and_no_excluded_one()
    {
        var slide = zoo.Good();
        var tiles = Extract().Tiles;
        File.WriteAllLines(PathOf("table.csv"), ["patient,accession", .. Enumerable.Range(1, 9).Select(i => $"P{i},A{i}")]);
        File.WriteAllLines(PathOf("overrides.csv"), ["slide,exclude", "A2,yes"]);
        var fetch = new FetchFolder(PathOf("scratch"));
        Directory.CreateDirectory(fetch.Wanted);
        Directory.CreateDirectory(fetch.Fetched);
        var delivered = new List<string>();

        var trial = Task.Run(() => Try(job => job with
        {
            Slides = "archive:pacs",
            Scratch = fetch.FullName,
            Table = PathOf("table.csv"),
            SlideColumn = "accession",
            Overrides = PathOf("overrides.csv"),
        }));
        while (!await trial.EndsWithinAsync(FetchFolder.Interval, TimeProvider.System))
        {
            if (fetch.List().Find(other => fetch.FindAnswer(other) is null) is not { } name || fetch.FindRequest(name) is not { } request)
                continue;
            if (request.Kind == FetchKind.Hold)
            {
                delivered.Add(request.Slide.Id);
                File.Copy(slide, Path.Combine(Directory.CreateDirectory(fetch.FilesOf(name)).FullName, "slide.tif"));
            }

            fetch.Answer(name, new FetchAnswer([""], null));
        }

        var found = await trial;
        Assert.Equal((8, 8 * tiles), (found.Slides, found.Tiles));
        Assert.Equal(["A3", "A5", "A7", "A9"], delivered);
        Assert.Empty(fetch.List());
    }

    [Fact]
    public void Fast8_is_refused_where_rounding_hides_the_differences_between_tiles()
    {
        PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("built"), Slides = 3, Width = 1024 });
        Directory.Delete(Slides);
        Directory.Move(PathOf("built", "slides"), PathOf("slides"));
        UseFast8(deviation: 0.1);
        Assert.InRange(Try().Cosine!.Value, ExtractionTrial.MinCosine, 0.99999);

        // The tolerance for 8 bits would hide this difference, but the trial also checks float32.
        Contract = Contract with { ReferenceFeatures = [.. Contract.ReferenceFeatures.Select(feature => feature * 1.003f)] };
        Assert.ThrowsCode(ErrorCodes.ReferenceDiffers, () => Try());

        // With this scaling, all tiles have nearly the same features, and the plain cosine stays high.
        UseFast8(deviation: 100);
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Try(), "centred cosine");

        // Two slides are too few to judge, but count when a third arrives.
        var third = Directory.GetFiles(Slides).Max()!;
        File.Move(third, PathOf("third"));
        var job = new SlidesJob { Slides = Slides, Store = Store, Contract = PathOf("contract.json"), Encoders = PathOf("encoders") };
        SlidesHandler.Run("", job, _ => { }, CancellationToken.None);
        File.Move(PathOf("third"), third);
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Try(), "centred cosine");
    }

    private void UseFast8(double deviation)
    {
        var model = PublishedModel.Timm();
        model.Config = $$$"""
            {"architecture": "vit_small_patch16_224",
             "pretrained_cfg": {"mean": [0.8, 0.6, 0.7], "std": [{{{deviation}}}, {{{deviation}}}, {{{deviation}}}]}}
            """;
        var added = new EncoderRegistry(PathOf("encoders")).Add(model.Save(PathOf($"model{deviation}")), "MIT").Encoder;
        var contract = new ExtractionContract { Encoder = added.Sha256, Scaling = added.Scaling, Precision = EncoderPrecision.Fast8 };
        Contract = ContractEncoder.AddReference(contract, PathOf("encoders"));
    }

    private ExtractionTrial Try(Func<SlidesJob, SlidesJob>? change = null)
    {
        Contract.Write(PathOf("contract.json"));
        var job = new SlidesJob { Slides = Slides, Store = Store, Contract = PathOf("contract.json"), Encoders = PathOf("encoders") };
        job = change?.Invoke(job) ?? job;
        return JobAnswers.Trial.Read(SlidesHandler.Run("", job with { IsTrial = true }, _ => { }, CancellationToken.None))!;
    }
}
