namespace Lamella.Pathology;

/// <summary>A slide's verdict from a scan, with the file's own name, for use at the hospital.</summary>
/// <param name="File">Path relative to the folder.</param>
/// <param name="Format">The format; empty if the file could not be opened.</param>
/// <param name="Width">Level-0 pixels across.</param>
/// <param name="Height">Level-0 pixels down.</param>
/// <param name="Findings">The findings, worst first.</param>
/// <param name="Measures">The measurements.</param>
/// <param name="Tiles">Number of tiles to encode.</param>
/// <param name="Patient">The hospital's own patient id; empty if unknown.</param>
internal sealed record ScannedSlide(string File, string Format, long Width, long Height, SlideVerdict Verdict,
    IReadOnlyList<Finding> Findings, SlideMeasures Measures, int Tiles, string Patient);

/// <summary>The estimated cost of an extraction, from speeds measured during the scan.</summary>
/// <param name="Tiles">Tiles of all usable slides.</param>
/// <param name="Bytes">Estimated size of bags and overviews.</param>
/// <param name="ReadRate">Tiles per second read by one thread.</param>
/// <param name="EncodeRate">Tiles per second encoded; 0 if no slide has a tile.</param>
/// <param name="EncodedOn">What the encoder computes on.</param>
internal sealed record ExtractionEstimate(long Tiles, TimeSpan Time, long Bytes, double ReadRate, double EncodeRate, string EncodedOn);

/// <summary>The result of a scan.</summary>
/// <param name="Slides">Slides in the order of their files.</param>
/// <param name="Estimate">The estimated cost of an extraction.</param>
/// <param name="UnreadableFolders">Folders without read permission.</param>
/// <param name="UnusedOverrides">Slides in the table of overrides that are not in the folder.</param>
/// <param name="UnusedRegions">Region files without a matching slide.</param>
/// <param name="Owners">The table that links slides to patients; null without one.</param>
internal sealed record SlideScan(
    IReadOnlyList<ScannedSlide> Slides, ExtractionEstimate Estimate, int OtherFiles, IReadOnlyList<string> UnreadableFolders,
    IReadOnlyList<string> UnusedOverrides, IReadOnlyList<string> UnusedRegions, SlideOwners? Owners);

/// <summary>Determines verdicts from each slide's thumbnail and a sample of its tiles, without writing anything.</summary>
internal static class SlideScanner
{
    private const long OverviewBytes = 150_000, BagBytes = 6_000;

    /// <summary>Scans the job's folder.</summary>
    /// <exception cref="LamellaException">The folder is missing or unreadable.</exception>
    public static SlideScan Run(ExtractionJob job, CancellationToken cancellationToken = default)
    {
        var listed = new FolderOfSlides(job, store: null, cancellationToken);
        var folder = listed.Content;
        job = listed.Job;
        DuplicateNameCheck.RequireClearOverrides(job, folder.Slides);
        var unusedRegions = RegionFiles.FindUnused(job, folder.Slides);
        var slides = new ScannedSlide[folder.Slides.Count];
        var digests = new string[slides.Length];
        var namesakes = new DuplicateNameCheck(job, folder.Slides, []);
        var gate = new Lock();
        var (done, sampledTiles, sampledTime, examineTime) = (0, 0L, TimeSpan.Zero, TimeSpan.Zero);
        var started = job.Time.GetTimestamp();
        var examiner = new SlideExaminer(job, measureRate: true);
        var examiners = Math.Min(job.ReaderCount, SlidesJob.MaxSlidesAtOnce);
        var options = new ParallelOptions { MaxDegreeOfParallelism = examiners, CancellationToken = cancellationToken };
        Parallel.For(0, slides.Length, options, i =>
        {
            var begin = job.Time.GetTimestamp();
            using var examined = Examine(job, examiner, folder.Slides[i], out digests[i], cancellationToken);
            var patient = namesakes.FindPatient(folder.Slides[i]);
            var findings = digests[i].Length == 0 ? examined.Findings
                : PatientFindings.Update(examined.Findings, job.Patients is not null && patient.Length == 0,
                    namesakes.IsAmbiguous(folder.Slides[i]));
            slides[i] = new ScannedSlide(
                folder.Slides[i], examined.Slide?.Info.Format ?? "", examined.Slide?.Info.Width ?? 0, examined.Slide?.Info.Height ?? 0,
                SlideJudge.Overall(findings), findings, examined.Measures, examined.Tiles.Count, patient);
            lock (gate)
            {
                done++;
                sampledTiles += examined.Sampled.Tiles;
                sampledTime += examined.Sampled.Time;
                examineTime += job.Time.GetElapsedTime(begin) - examined.Sampled.Time;
                job.Progress?.Report(new ExtractionProgress(done, slides.Length, 0, 0,
                    job.Time.GetElapsedTime(started) * ((slides.Length - done) / (double)done)));
            }
        });
        MarkDuplicates(slides, digests);
        Compare(job, slides, digests);
        var tiles = slides.Sum(slide => (long)slide.Tiles);
        var readRate = sampledTime > TimeSpan.Zero ? sampledTiles / sampledTime.TotalSeconds : 0;
        var encodeRate = tiles > 0 ? EncodeRate(job) : 0;
        var seconds = tiles > 0 ? EstimateSeconds(job, examineTime.TotalSeconds + (tiles / readRate), tiles / encodeRate) : 0;
        var bytes = (tiles * ((job.Encoder.Dimension * sizeof(float)) + (2 * sizeof(int))))
            + (slides.Count(slide => slide.Tiles > 0) * (OverviewBytes + BagBytes));
        return new SlideScan(slides,
            new ExtractionEstimate(tiles, TimeSpan.FromSeconds(seconds), bytes, readRate, encodeRate, job.Device),
            folder.OtherFiles, folder.Unreadable, job.Overrides.FindUnused(folder.Slides), unusedRegions, SlideOwners.Of(job.Patients));
    }

    /// <summary>A GPU encodes while the cores read. Otherwise both share the cores.</summary>
    /// <param name="reading">The seconds that one thread needs to examine and read all slides.</param>
    private static double EstimateSeconds(ExtractionJob job, double reading, double encoding)
    {
        var onAllReaders = reading / job.ReaderCount;
        return job.Encoder is OnnxEncoder { IsOnGpu: true } ? Math.Max(onAllReaders, encoding) : onAllReaders + encoding;
    }

    private static ExaminedSlide Examine(ExtractionJob job, SlideExaminer examiner, string file, out string digest,
        CancellationToken cancellationToken)
    {
        digest = "";
        try
        {
            digest = ContentDigest.Of(Path.Combine(job.SlideFolder, file), isStored: _ => false, job.Retry, cancellationToken);
        }
        catch (SlideException fault)
        {
            return new ExaminedSlide { Findings = [fault.Finding] };
        }

        return examiner.Examine(file, digest, cancellationToken);
    }

    private static void MarkDuplicates(ScannedSlide[] slides, string[] digests)
    {
        var used = new Dictionary<string, (string File, string Patient)>();
        foreach (var i in Enumerable.Range(0, slides.Length).OrderBy(i => slides[i].Patient.Length == 0))
        {
            var slide = slides[i];
            if (digests[i].Length == 0 || slide.Findings.Any(finding => finding.Code == FindingCodes.Excluded)
                || used.TryAdd(digests[i], (slide.File, slide.Patient)))
                continue;
            slides[i] = slide with
            {
                Verdict = SlideVerdict.Refused,
                Findings = [PatientFindings.OfDuplicate(slide.Patient, used[digests[i]])],
                Tiles = 0,
            };
        }
    }

    /// <summary>Adds the findings that an extraction gets from comparing the rows of its catalogue.</summary>
    private static void Compare(ExtractionJob job, ScannedSlide[] slides, string[] digests)
    {
        var rows = slides.Zip(digests, (slide, digest) => new SlideRecord
        {
            File = slide.File,
            Slide = digest,
            Digest = digest,
            Patient = slide.Patient,
            Width = slide.Width,
            Height = slide.Height,
            Measures = slide.Measures,
            Findings = slide.Findings,
            TilesInBag = slide.Tiles,
            Description = slide.Tiles > 0 ? job.Describe(slide.File, known: null) : null,
        });
        foreach (var (i, row) in SlideComparison.Judge(rows).Index())
            slides[i] = slides[i] with { Findings = row.Findings, Verdict = row.Verdict };
    }

    /// <summary>Measures the tiles encoded per second, over at least 0.2 s after one warm-up call.</summary>
    private static double EncodeRate(ExtractionJob job)
    {
        var encoder = job.Encoder;
        var pixels = new byte[encoder.Batch * job.Feed.TileBytes];
        for (var i = 0; i < pixels.Length; i++)
            pixels[i] = (byte)(i * 31 % 251);
        var features = new float[encoder.Batch * encoder.Dimension];
        job.Feed.Encode(pixels, features);
        var start = job.Time.GetTimestamp();
        var calls = 0;
        do
        {
            job.Feed.Encode(pixels, features);
            calls++;
        }
        while (calls < 100 && job.Time.GetElapsedTime(start) < TimeSpan.FromSeconds(0.2));
        var rate = calls * encoder.Batch / Math.Max(1e-6, job.Time.GetElapsedTime(start).TotalSeconds);
        return encoder is BuiltInEncoder ? rate * job.ReaderCount : rate;
    }
}
