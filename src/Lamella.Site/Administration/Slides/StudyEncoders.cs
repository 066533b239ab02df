namespace Lamella.Site;

/// <summary>
/// Gets the encoders of questions and studies to a hospital. Weights come from the coordinator or from a data steward, and only a worker
/// reads them. Each encoder becomes a registry of its own in the site's folder, so that this worker can change no other.
/// </summary>
internal sealed class StudyEncoders(SiteHost host, SiteFolder folder, TimeProvider time) : IDisposable
{
    /// <summary>Room for the weights, and for the encoder in two precisions, as a multiple of weights that have 16 bits.</summary>
    private const int DiskFactor = 4;

    private const int Megabyte = 1_000_000;

    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim writing = new(1);

    /// <summary>Gets whether the hospital can extract without further files.</summary>
    public bool Has(StudyExtraction extraction)
    {
        if (extraction.IsBuiltIn || folder.FindRegistry(extraction) is not null)
            return true;

        // The machine's registry may lack the study's precision, so it serves only where the weights do not come by themselves.
        return extraction.Weights is not { Travels: true }
            && File.Exists(Path.Combine(LamellaHome.Encoders, $"{extraction.EncoderSha256}.json"));
    }

    /// <summary>Lists the files that a data steward has yet to download from the publisher.</summary>
    public List<WeightsFile> ListWanted(StudyExtraction extraction) =>
        extraction.Weights is { Travels: false } weights && !Has(extraction) ? Locate(weights).ListMissing() : [];

    /// <summary>Stores one of these files.</summary>
    /// <exception cref="LamellaException">It is not wanted, or the content is another.</exception>
    public async Task ReceiveAsync(StudyExtraction extraction, string name, Stream content, CancellationToken cancellation)
    {
        await writing.WaitAsync(cancellation);
        try
        {
            var file = ListWanted(extraction).Find(wanted => wanted.Name == name)
                ?? throw new LamellaException(ErrorCodes.RequestRefused, "The encoder does not need this file.", "Reload the page.");
            RequireSpace(extraction.Weights!);
            await Locate(extraction.Weights!).ReceiveAsync(file, content, cancellation);
        }
        finally
        {
            writing.Release();
        }
    }

    /// <summary>
    /// Downloads accepted weights and builds their encoder. A download waits for a coordinator that is away, and is kept when the job is
    /// stopped. A failure deletes it, but keeps the files that a steward has added.
    /// </summary>
    /// <param name="begin">Receives the name of each step.</param>
    /// <exception cref="LamellaException">The weights are missing or refused, or give another encoder.</exception>
    public async Task InstallAsync(StudyExtraction extraction, ConfinedJobs workers, Action<string> begin, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        await writing.WaitAsync(cancellation);
        try
        {
            if (Has(extraction))
                return;
            RequireSpace(extraction.Weights!);
            var place = Locate(extraction.Weights!);
            try
            {
                begin("Downloading the weights, in MB");
                foreach (var file in place.ListMissing())
                    await DownloadAsync(place, file, progress, cancellation);
                begin("Building the encoder, in tensors");
                await BuildAsync(extraction, place, workers, progress, cancellation);
            }
            catch (Exception) when (extraction.Weights!.Travels && !cancellation.IsCancellationRequested)
            {
                place.Delete();
                throw;
            }

            place.Delete();
        }
        finally
        {
            writing.Release();
        }
    }

    public void Dispose() => writing.Dispose();

    private WeightsFolder Locate(EncoderWeights weights) => new(folder.Encoders, weights);

    private void RequireSpace(EncoderWeights weights)
    {
        var needed = DiskFactor * weights.Bytes;
        var free = DiskCheck.GetFreeBytes(folder.Encoders);
        if (free < needed)
            throw new LamellaException(ErrorCodes.DiskFull,
                $"The encoder needs up to {Readable.Bytes(needed)} in the site's folder, and {Readable.Bytes(free)} are free.",
                DiskCheck.Remedy);
    }

    private async Task DownloadAsync(WeightsFolder place, WeightsFile file, Action<JobProgress> progress, CancellationToken cancellation)
    {
        DurableFile.CreateFolder(place.FullName);
        var download = host.DownloadWeightsAsync(file, place.PartOf(file), cancellation);
        while (!await download.EndsWithinAsync(ProgressInterval, time))
        {
            if (new FileInfo(place.PartOf(file)) is { Exists: true } part)
                progress(new JobProgress((int)(part.Length / Megabyte), Math.Max(1, (int)(file.Bytes / Megabyte))));
        }

        try
        {
            await download;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.BlobCorrupt)
        {
            throw new LamellaException(ErrorCodes.EncoderRefused,
                $"The file '{file.Name}' from the coordinator has another size or content than the study states.",
                "The download was deleted. Try again. If it fails again, ask the researcher to share the encoder again.", fault);
        }

        place.Commit(file);
    }

    private async Task BuildAsync(StudyExtraction extraction, WeightsFolder place, ConfinedJobs workers, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var job = new WeightsJob(extraction, place.FullName, Path.Combine(folder.Encoders, "building"));
        DurableFile.Delete(job.Output);
        try
        {
            var built = await workers.AskAsync(job, WeightsJob.Answer.Read, progress, cancellation);

            // Later workers see this folder, so it must not be a link to another.
            if (built != extraction.EncoderSha256 || new DirectoryInfo(job.Registry) is not { Exists: true, LinkTarget: null })
                throw new LamellaException(ErrorCodes.EncoderRefused, "The weights give another encoder than the study states.",
                    "They were deleted. Ask the researcher to share the encoder again with this hospital's version of Lamella.");
            DurableFile.PlaceFolder(job.Registry, folder.GetRegistry(built, extraction.Precision));
        }
        finally
        {
            DurableFile.Delete(job.Output);
        }
    }
}
