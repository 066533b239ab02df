namespace Lamella.Site;

/// <summary>
/// Has a pathologist's corrections saved in a store, and records them. A store that an approved study reads stays as the data
/// steward signed it.
/// </summary>
/// <remarks>
/// A correction during a study is refused, because a queue would change the store when nobody is looking. An excluded slide keeps
/// its bag, because finished studies still show it.
/// </remarks>
internal sealed class CorrectionService(StoreService stores, ExtractionService extractions, DataFolder data, SiteFolder folder,
    TimeProvider time)
{
    private readonly ActivityFile log = new(Path.Combine(folder.FullName, "corrections.log"));

    /// <summary>Creates the job that lists a store's slides. The list goes from a worker to the viewer, never to the site.</summary>
    /// <exception cref="LamellaException">The store does not exist.</exception>
    public async Task<MasksWork> ShowAsync(string store)
    {
        var job = new MasksJob(stores.Require(store)) { Without = ListWithdrawn() };
        return new MasksWork(stores.CreateErrand(job), await FindObstacleAsync(store), extractions.FindJob(store));
    }

    /// <summary>Saves a correction. If it changes a slide's outlines, a job then extracts that slide.</summary>
    /// <returns>Whether that job has started.</returns>
    /// <exception cref="LamellaException">The store cannot be changed now, or the correction is invalid.</exception>
    public async Task<bool> CorrectAsync(CorrectionRequest request)
    {
        var path = stores.Require(request.Store);
        var what = $"{Describe(request.Correction)} in {request.Store}";
        var id = RandomNumberGenerator.GetHexString(8, lowercase: true);
        var entry = new ActivityEntry(id, time.GetUtcNow(), request.Account, request.Name, request.From, what);
        log.Append(entry);
        try
        {
            if (await FindObstacleAsync(request.Store) is { } obstacle)
                throw new LamellaException(obstacle.Code, obstacle.Fault, obstacle.Remedy);

            var job = new CorrectionJob(path, request.Correction, [.. data.List().Folders.Select(data.PathOf)], ListWithdrawn());
            var saved = await extractions.CreateWorkers().AskAsync(job, CorrectionJob.Answer.Read, _ => { }, CancellationToken.None);
            if (saved.NeedsExtraction)
            {
                var source = job.Sources.ElementAtOrDefault(saved.Source);
                extractions.StartSlide(path, request.Correction.Slide, source, $"{GuestSocket.Console}:{request.Account}");
            }

            log.Append(entry with { IsDone = true, Outcome = "Saved in the viewer." });
            return saved.NeedsExtraction;
        }
        catch (LamellaException fault)
        {
            log.Append(entry with { IsDone = false, Outcome = fault.Code });
            throw;
        }
    }

    public List<ActivityEntry> ReadLog() => log.ReadLatest();

    private static string Describe(SlideCorrection correction)
    {
        // Only a pseudonym may reach the log.
        var isPseudonym = correction.Slide is ['s', '-', .. { Length: 20 } digits] && digits.All(char.IsAsciiHexDigitLower);
        var slide = isPseudonym ? $"slide {correction.Slide}" : "an unknown slide";
        return correction.Kind switch
        {
            CorrectionKind.Exclude => $"Exclude {slide}",
            CorrectionKind.Include => $"Undo the exclusion of {slide}",
            CorrectionKind.UploadOutlines => $"Upload outlines for {slide}",
            CorrectionKind.RemoveOutlines => $"Remove the outlines of {slide}",
            _ => $"Repeat the extraction of {slide}",
        };
    }

    private ImmutableArray<string> ListWithdrawn() => [.. new CohortStore(folder).ListExcluded()];

    private async Task<LocalFault?> FindObstacleAsync(string store)
    {
        if (await stores.FindOpenStudyAsync(store) is { } study)
        {
            return new(ErrorCodes.RequestRefused, $"Study {study} was approved with these slides, so they cannot be changed until it ends.",
                "If a correction cannot wait, ask a data steward to revoke the approval, and to sign again afterwards.");
        }

        if (extractions.FindJob(store) is { State: SiteJobState.Running })
            return new(ErrorCodes.RequestRefused, "An extraction into this store is running.", "Reload the page when it has ended.");
        return null;
    }
}
