namespace Lamella.Pathology.Tests;

/// <summary>Several slides are under way at once.</summary>
public sealed class PipelineTests : ExtractionTests
{
    public PipelineTests()
    {
        Contract = ExtractionContract.Usual with { TileSize = 64, MaxTiles = 40 };
        PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("built"), Slides = 5, Width = 1024 });
        Directory.Move(PathOf("built", "slides"), PathOf("slides"));
    }

    [Fact]
    public void The_bags_do_not_depend_on_the_number_of_threads()
    {
        Extract(job => job with { Readers = 1 });
        var alone = Catalogue().Select(row => row.BagSha256).ToList();
        Array.ForEach(Directory.GetFiles(SlideStoreFolder.BagsIn(Store)), File.Delete);

        var again = Extract(job => job with { Readers = 24 });

        Assert.Equal(5, again.Made);
        Assert.Equal(alone, Catalogue().Select(row => row.BagSha256));
    }

    [Fact]
    public void A_slide_that_has_moved_from_one_file_into_a_later_one_keeps_a_bag()
    {
        var files = Directory.GetFiles(Slides).Order().ToList();
        File.Move(files[1], PathOf("spare"));
        Extract();

        File.Move(files[0], files[1]);
        File.Move(PathOf("spare"), files[0]);
        Extract(job => job with { Readers = 8 });

        Assert.All(files, file => Assert.Equal(Row(file).TilesInBag, Bag(file).Count));
        Assert.Equal(5, Directory.GetFiles(SlideStoreFolder.BagsIn(Store)).Length);
    }

    [Fact]
    public void An_encoder_that_fails_ends_the_run_with_its_error_and_the_next_run_finishes()
    {
        var fault = Assert.Throws<InvalidOperationException>(() => Extract(job => job with { Encoder = new Failing(job.Encoder, 7) }));
        var finished = Directory.GetFiles(SlideStoreFolder.BagsIn(Store), "*.h5").Length;

        var next = Extract();

        Assert.Equal("broken", fault.Message);
        Assert.Equal((finished, 5 - finished), (next.Kept, next.Made));
    }

    [Theory]
    [InlineData(3, 1, true)]
    [InlineData(1, 3, false)]
    public void The_stage_that_is_busy_for_longer_limits_the_speed(int reading, int encoding, bool isReadingSlower)
    {
        using var encoder = new BuiltInEncoder(Contract.TileSize, Contract.MicronsPerPixel);
        var job = new ExtractionJob { SlideFolder = Slides, Contract = Contract, Encoder = encoder, Readers = 4 };
        var tally = new ExtractionTally(job, 1, 1, new Dictionary<string, SlideRecord>());
        using var slide = new SlideWork(new SlideRecord { File = "", Slide = "" }, new() { Tiles = [default] }, kept: false, dimension: 1);

        tally.AddReading(TimeSpan.FromSeconds(4 * reading));
        tally.AddTiles(slide, count: 1, encoded: 1, TimeSpan.FromSeconds(encoding));

        var pace = tally.ToSummary(new SlideFolderContent([], 0, []), [], gone: 0).Pace;
        Assert.Equal(new ExtractionPace("4 processor threads", isReadingSlower), pace);
    }

    private sealed class Failing(ITileEncoder inner, int calls) : ITileEncoder
    {
        public FeatureContract Contract => inner.Contract;

        public int Dimension => inner.Dimension;

        public int InputSize => inner.InputSize;

        public int Batch => inner.Batch;

        public string Device => inner.Device;

        public void Encode(ReadOnlySpan<byte> rgb, Span<float> features)
        {
            if (--calls < 0)
                throw new InvalidOperationException("broken");
            inner.Encode(rgb, features);
        }

        public void Dispose()
        {
        }
    }
}
