namespace Lamella.Pathology;

/// <summary>
/// Examines a slide: resolution, thumbnail, tissue, tiles, and a sample of tiles for focus and stain. Problems of the slide become
/// findings, not exceptions.
/// </summary>
/// <param name="job">The settings.</param>
/// <param name="measureRate">True to measure the speed of reading tiles.</param>
internal sealed class SlideExaminer(ExtractionJob job, bool measureRate = false)
{
    // Enough for a median of focus and for the stains; a few tenths of a second.
    private const int SampleTiles = 24;

    // So many more are tried in place of tiles that show no tissue.
    private const int MaxSpareTiles = 200;
    private const int TruthShare = 2;

    // 2 GB of features.
    private const long MaxBagValues = 1L << 29;

    /// <summary>Gets what finds the uploaded outlines of a slide by its key. They replace its region file.</summary>
    public Func<string, string?> FindUploaded { get; init; } = _ => null;

    /// <summary>Examines a slide. The caller must dispose the result.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <param name="drawKey">Key for drawing tiles if the slide has too many.</param>
    public ExaminedSlide Examine(string file, string drawKey, CancellationToken cancellationToken)
    {
        var said = job.Overrides.Find(file);
        if (said is { Exclude: true })
            return new ExaminedSlide
            {
                Findings = [new Finding(FindingCodes.Excluded, SlideVerdict.Refused,
                    "The hospital's table of overrides excludes this slide. To use it again, list it there with 'no' in 'exclude'.")]
            };
        if (PictureNames.ShowsLabel(file))
            return new ExaminedSlide
            {
                Findings = [new Finding(FindingCodes.LabelPicture, SlideVerdict.Refused, "The file name suggests a photo of the label or "
                    + "the whole slide, which may show a patient's name. The file was not opened. Remove such photos from the folder.")]
            };
        ISlide? slide = null;
        try
        {
            slide = Open(file, cancellationToken);
            return Examine(slide, file, said, drawKey, cancellationToken);
        }
        catch (SlideException fault)
        {
            // Earlier measurements may be wrong.
            var measures = slide is null ? new SlideMeasures()
                : new SlideMeasures { Levels = slide.Levels.Count, ClaimedMicronsPerPixel = slide.Info.Resolution?.Mean };
            slide?.Dispose();
            var finding = fault.Finding;
            if (job.Archive is not null)
                finding = finding with { Words = finding.Words.Replace(DicomSlide.FolderAdvice, DicomSlide.ArchiveAdvice) };
            return new ExaminedSlide { Findings = [finding], Measures = measures };
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.RegionsInvalid)
        {
            slide?.Dispose();
            return new ExaminedSlide
            {
                Findings = [new Finding(FindingCodes.RegionsInvalid, SlideVerdict.Refused,
                    $"The slide's region file is invalid: {fault.Fault} {fault.Remedy}")]
            };
        }
        catch
        {
            slide?.Dispose();
            throw;
        }
    }

    /// <summary>Opens a slide as its overrides say. The caller must dispose it.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    public ISlide Open(string file, CancellationToken cancellationToken) => SlideOpener.Open(job.Locate(file),
        job.Retry, job.Overrides.Find(file) is { HasAllScenes: true }, cancellationToken);

    private ExaminedSlide Examine(ISlide slide, string file, SlideOverride? slideOverride, string drawKey,
        CancellationToken cancellationToken)
    {
        var resolution = ResolutionOf(slide.Info, slideOverride);
        var overview = Overview.Read(slide, resolution, cancellationToken);
        var outlines = SlideRegions.Read(job, slide.Info, FindUploaded(drawKey) ?? job.FindRegions(file), slideOverride);
        var (regions, regionFinding) = outlines;
        var (width, height) = (overview.Image.Width, overview.Image.Height);
        var within = regions is null ? null
            : RegionMask.From(regions, width, height, slide.Info.Width / (double)width, slide.Info.Height / (double)height);
        var showsCells = resolution?.Mean <= TileInspector.MaxMicronsPerPixel;
        var closeUp = showsCells ? new CloseUp(slide, overview.UsableLevels, resolution!, cancellationToken) : null;

        // Without a resolution, the mask is only for display.
        var tissue = TissueFinder.Find(overview.Image, resolution is null ? Overview.Standard : overview.MicronsPerPixel,
            new TissueOptions { Method = job.Contract.Tissue }, within, closeUp);
        var grid = resolution is null
            ? new TileGrid(1, 1, [])
            : TileGrid.Lay(slide.Info, resolution, job.Contract.TileSize * job.Contract.MicronsPerPixel, tissue.Mask,
                job.Contract.MinimumTissue);
        grid = tissue.Covers?.RemoveInked(grid, slide.Info) ?? grid;
        var sample = Sample(slide, overview.UsableLevels, grid, CreateInspector(grid, tissue), drawKey, cancellationToken);
        var measures = new SlideMeasures
        {
            MicronsPerPixel = resolution?.Mean,
            PixelAspect = resolution is null || resolution.X.Equals(resolution.Y) ? null : resolution.X / resolution.Y,
            ClaimedMicronsPerPixel = slide.Info.Resolution?.Mean,
            Magnification = slide.Info.Magnification,
            HasColourProfile = slide.Info.HasColourProfile,
            WantedMicronsPerPixel = job.Contract.MicronsPerPixel,
            LongerSide = Math.Max(slide.Info.Width, slide.Info.Height),
            Levels = slide.Levels.Count,
            UsableLevels = overview.UsableLevels,
            LargestLevelStep = slide.Levels.Zip(slide.Levels.Skip(1), (fine, coarse) => coarse.ScaleX / fine.ScaleX)
                .DefaultIfEmpty(1).Max(),
            // Without a resolution, area and tiles are unknown.
            TissueSquareMillimetres = resolution is null ? null : tissue.TissueSquareMillimetres,
            ScannedArea = slide.Info.ScannedArea,
            IsOutlined = outlines.SelectsTissue,
            Cuts = tissue.Mask.CutCount,
            TilesFound = resolution is null ? null : grid.Tiles.Count,
            FocusMedian = sample.Focus,
            PenShare = tissue.PenShare,
            BlackShare = tissue.BlackShare,
            WhiteShare = tissue.WhiteShare,
            Stain = sample.Colours?.Finish(),
            PurpleShare = sample.Colours?.MeasurePurple(),
            StainMatrix = sample.Matrix,
        };
        var encoder = job.Contract.Encoder == BuiltInEncoder.Id ? "builtin" : job.Contract.Encoder;

        // Where no ink can enter the bag, a slide is judged by the tiles that remain.
        var quality = tissue.Covers is null ? job.Quality : job.Quality with { PenRefused = 1 };
        var findings = SlideJudge.Judge(measures, quality, encoder, slide.Info.Format).ToList();
        if (job.Contract.Tissue is TissueMethod.Structure && tissue.WhiteShare > 0)
            findings = findings.ConvertAll(finding => ReadingFindings.AddWhiteGround(finding, encoder));
        if (regionFinding is not null)
            findings.Add(regionFinding);
        if (outlines.Missing is { } missing)
        {
            findings.RemoveAll(finding => finding.Code == FindingCodes.NoTissue);
            findings.Add(missing);
        }

        if (FileNameCheck.MayNamePerson(Path.GetFileName(file)))
            findings.Add(
                new Finding(FindingCodes.NameInFileName, SlideVerdict.Warning, "The file name may contain a person's name. Bags do "
                + "not contain it, but rename the file if others can see the folder."));
        if ((long)Math.Min(grid.Tiles.Count, job.Contract.MaxTiles == 0 ? int.MaxValue : job.Contract.MaxTiles) * job.Encoder.Dimension
            > MaxBagValues)
            findings.Add(new Finding(FindingCodes.TooManyTiles, SlideVerdict.Refused, $"The slide has {grid.Tiles.Count} tiles of "
                + $"{job.Encoder.Dimension} features, more than a bag can contain.")
                .Then(SlideSteps.ChangeContract("Use a contract with fewer", encoder, "--max-tiles 10000")));
        findings.AddRange(ReadingFindings.OfResolution(slide.Info.Resolution, resolution, job));
        if (resolution is not null && ResolutionDoubt.Find(resolution, slide.Info.Magnification) is { } doubt)
            findings.Add(doubt);
        findings.AddRange(ReadingFindings.OfTags(slide.Info, resolution, job.Quality));
        findings.AddRange(ReadingFindings.OfColours(slide.Info));
        findings.AddRange(ReadingFindings.OfImages(slide.Info, hasRegions: regions is not null));
        // Tiles without normalisation would violate the contract.
        if (job.Contract.NormaliseTo is not null && grid.Tiles.Count > 0 && sample.Matrix is null)
            findings.Add(new Finding(FindingCodes.StainUnknown, SlideVerdict.Refused, "The contract requires stain normalisation, but the "
                + "slide has too little stained tissue to measure its stains. Check that the slide is H&E, or exclude it."));
        var kept = findings.Any(finding => finding.Verdict == SlideVerdict.Refused) ? grid with { Tiles = [] }
            : grid.Draw(job.Contract, drawKey);
        var reserve = tissue.Covers is null ? [] : grid.KeepEligible(job.Contract, drawKey).ListOthers(kept, drawKey, job.Contract.Seed);
        return new ExaminedSlide
        {
            Slide = slide,
            Overview = overview,
            Tissue = tissue,
            Measures = measures,
            Findings = [.. findings.OrderByDescending(finding => finding.Verdict)],
            Tiles = kept.Tiles,
            Reserve = reserve,
            LeaveOut = job.Contract.LeaveOut ?? [],
            TileWidth = grid.Width,
            TileHeight = grid.Height,
            TileTruth = job.TruthClass is { } truth ? Truth(regions, truth, kept with { Tiles = [.. kept.Tiles, .. reserve] }) : null,
            UsableLevels = overview.UsableLevels,
            Normaliser = job.Contract.NormaliseTo is { } target && sample.Matrix is { } source ? new StainNormaliser(source, target) : null,
            CreateScorer = job.Contract.LeaveOut is null ? null : ScorerFor(grid, tissue, MeasureGlass(overview, tissue, within)),
            Sampled = (sample.Tiles, sample.Time),
        };
    }

    private Func<TileScorer> ScorerFor(TileGrid grid, TissueMap tissue, GlassColour glass) =>
        () => new TileScorer(FocusSideOf(grid), FocusResolutionOf(grid), glass) { Inspector = CreateInspector(grid, tissue) };

    private TileInspector? CreateInspector(TileGrid grid, TissueMap tissue) =>
        tissue.Covers is { } covers ? TileInspector.Create(FocusSideOf(grid), FocusResolutionOf(grid), covers.Stains) : null;

    private double FocusResolutionOf(TileGrid grid) => job.Contract.TileSize * job.Contract.MicronsPerPixel / FocusSideOf(grid);

    /// <summary>
    /// Gets the side of a tile in pixels for measuring focus. Enlarged tiles look blurred, so those of a coarse slide keep its own pixels.
    /// </summary>
    private int FocusSideOf(TileGrid grid) => grid.Width * job.Quality.CoarseFactor < job.Encoder.InputSize
        ? Math.Max(TileReduction.MinSide, (int)grid.Width) : job.Encoder.InputSize;

    /// <summary>Gets the resolution from the hospital's table, the file, or the default for all slides; null if none is valid.</summary>
    internal Resolution? ResolutionOf(SlideInfo info, SlideOverride? slideOverride) =>
        slideOverride?.MicronsPerPixel is { } own ? new Resolution(own, own, ResolutionSource.Override)
        : info.Resolution is { } claimed && new[] { claimed.X, claimed.Y }.All(side => job.Quality.IsPlausible(side, side)) ? claimed
        : (job.MicronsPerPixel is { } all ? new Resolution(all, all, ResolutionSource.Option) : null);

    /// <summary>Tissue that outlines leave out is no glass. Against its colour, clean tiles would seem to lie under ink.</summary>
    private GlassColour MeasureGlass(Overview overview, TissueMap tissue, RegionMask? within)
    {
        // Without any bare glass, the estimate is that of pale tissue, and so must lose its pink.
        if (tissue.Covers is { Glass: var glass })
            return glass with { Green = Math.Max(glass.Green, glass.Red) };

        if (within is not null && within.Allowed.Contains(false) && overview.MicronsPerPixel > 0)
            tissue = TissueFinder.Find(overview.Image, overview.MicronsPerPixel, new TissueOptions { Method = job.Contract.Tissue });
        return GlassColour.Of(overview.Image, tissue);
    }

    private static byte[] Truth(Regions? regions, string truth, TileGrid grid) =>
        [.. grid.Tiles.Select(
            t => (byte)((regions?.Coverage(truth, t.X, t.Y, t.X + grid.Width, t.Y + grid.Height) ?? 0) * TruthShare >= 1 ? 1 : 0))];

    private (double? Focus, StainClassifier? Colours, StainMatrix? Matrix, int Tiles, TimeSpan Time) Sample(ISlide slide, int levels,
        TileGrid grid, TileInspector? inspector, string drawKey, CancellationToken cancellationToken)
    {
        if (grid.Tiles.Count == 0)
            return (null, null, null, 0, TimeSpan.Zero);
        var reader = new RegionReader(slide, levels, Fidelity.Features);
        var (estimator, classifier, side) = (new MacenkoEstimator(), new StainClassifier(), job.Encoder.InputSize);
        var focusSide = FocusSideOf(grid);
        var tile = new byte[side * side * 3];
        var focus = new List<double>();
        var chosen = grid.Draw(SampleTiles, drawKey, seed: 0);
        var others = inspector is null ? [] : grid.ListOthers(chosen, drawKey, seed: 0).Take(MaxSpareTiles);
        foreach (var at in chosen.Tiles.Concat(others).TakeWhile(_ => focus.Count < SampleTiles))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var own = tile.AsSpan(0, focusSide * focusSide * 3);
            reader.Read(at.X, at.Y, grid.Width, grid.Height, focusSide, focusSide, own);
            if (inspector?.IsTissue(own) is false)
                continue;

            focus.Add(Focus.LaplacianVariance(own, focusSide, focusSide));
            if (focusSide != side)
                reader.Read(at.X, at.Y, grid.Width, grid.Height, side, side, tile);
            estimator.Add(tile);
            classifier.Add(tile);
        }

        // If nothing looks like tissue, the whole slide may be out of focus.
        if (focus.Count == 0)
            return Sample(slide, levels, grid, inspector: null, drawKey, cancellationToken);

        focus.Sort();
        var (tiles, time) = measureRate ? ReadNeighbours(reader, grid, cancellationToken) : (0, TimeSpan.Zero);
        return (focus[focus.Count / 2], classifier, estimator.Finish()?.Matrix, tiles, time);
    }

    /// <summary>Reads a batch of neighbouring tiles to measure the speed, because scattered tiles take several times as long.</summary>
    private (int Tiles, TimeSpan Time) ReadNeighbours(RegionReader reader, TileGrid grid, CancellationToken cancellationToken)
    {
        var (start, side, count) = (job.Time.GetTimestamp(), job.Encoder.InputSize, Math.Min(job.Encoder.Batch, grid.Tiles.Count));
        foreach (var at in grid.Tiles.Skip((grid.Tiles.Count - count) / 2).Take(count))
        {
            cancellationToken.ThrowIfCancellationRequested();
            job.Feed.Prepare(rgb => reader.Read(at.X, at.Y, grid.Width, grid.Height, side, side, rgb));
        }

        return (count, job.Time.GetElapsedTime(start));
    }
}
