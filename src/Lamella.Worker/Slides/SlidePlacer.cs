namespace Lamella.Worker;

/// <summary>Answers a <see cref="PlacementJob"/>. TRIDENT, STAMP and CLAM all name a bag after its slide's file.</summary>
internal sealed class SlidePlacer(PlacementJob job)
{
    /// <exception cref="LamellaException">The folder of slides is missing or unreadable.</exception>
    public Placement Run(Action<JobProgress> progress, CancellationToken cancellation)
    {
        var slides = SlideSearch.List(job.Slides, cancellationToken: cancellation).Slides
            .ToLookup(NameOf, file => Path.GetFullPath(file, job.Slides), StringComparer.OrdinalIgnoreCase);
        var placed = ImmutableSortedDictionary.CreateBuilder<string, PlacedSlide>(StringComparer.Ordinal);
        var refusals = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var (done, file) in job.Files.Index())
        {
            var name = BagFiles.NameOf(file);
            var (slide, refusal) = Place(Path.Combine(job.Bags, file), [.. slides[ComposedText.Of(name)]], cancellation);
            if (slide is null)
                refusals[name] = refusal;
            else
                placed[name] = slide;
            progress(new JobProgress(done + 1, job.Files.Length));
        }

        return new Placement(placed.ToImmutable(), refusals.ToImmutable());
    }

    private static string NameOf(string file) => ComposedText.Of(Path.GetFileNameWithoutExtension(file));

    private static string StampOf(string file)
    {
        var status = new FileInfo(file);
        return $"{status.Length}-{status.LastWriteTimeUtc.Ticks}";
    }

    private (PlacedSlide? Slide, string Refusal) Place(string bag, List<string> namesakes, CancellationToken cancellation)
    {
        if (namesakes is not [var file])
            return (null, namesakes.Count == 0 ? Placement.NoSlide : "several slides have its name");

        var stamp = $"{StampOf(bag)} {StampOf(file)} {job.MicronsPerPixel}";
        var known = job.Known.GetValueOrDefault(BagFiles.NameOf(bag));
        if (known?.File == file && known.Stamp == stamp)
            return (known, "");

        try
        {
            return Examine(bag, file, stamp, cancellation);
        }
        catch (LamellaException fault)
        {
            return (null, $"a file is unreadable ({fault.Fault.TrimEnd('.')})");
        }
    }

    private (PlacedSlide? Slide, string Refusal) Examine(string bag, string file, string stamp, CancellationToken cancellation)
    {
        using var slide = SlideOpener.Open(file, cancellationToken: cancellation);
        var resolution = FindResolution(slide.Info);
        if (BagFile.ReadSquares(bag, new BagReadOptions { LevelZeroMicronsPerPixel = resolution?.Mean }) is not { } tiles)
        {
            if (!BagFile.ReadHeader(bag).HasPlaces)
                return (null, "its file has no coordinates of tiles");
            return (null, resolution is null ? "the slide states no resolution, which --mpp gives" : "its coordinates have no known unit");
        }

        var overview = Overview.Read(slide, resolution, cancellation);
        var scale = resolution is null ? Overview.Standard : overview.MicronsPerPixel;
        var options = new TissueOptions { Method = ExtractionContract.Usual.Tissue };
        var tissue = TissueFinder.Find(overview.Image, scale, options);
        if (tiles.FindMisfit(slide.Info, tissue.Mask) is { } misfit)
            return (null, misfit);
        return (new PlacedSlide(file, resolution?.Mean, tiles.Side, stamp), "");
    }

    /// <summary>A picture's tags often state the resolution of a screen, which no scanner has.</summary>
    private Resolution? FindResolution(SlideInfo slide)
    {
        var bounds = new QualityOptions();
        if (slide.Resolution is { } stated && stated.Mean >= bounds.MinMicronsPerPixel && stated.Mean <= bounds.MaxMicronsPerPixel)
            return stated;
        return job.MicronsPerPixel is { } given ? new Resolution(given, given, ResolutionSource.Option) : null;
    }
}
