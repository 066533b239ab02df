namespace Lamella.Viewer;

/// <summary>Draws a study's tiles once for all readers, and stores each reader's answers beside the key, which they never get.</summary>
internal sealed class BlindReviews(ViewerWorkers workers, IViewerSource source)
{
    private const string Reload = "Reload the page.";

    private readonly Preparations<TileReviewFolder> drawn = new(maxCount: 100);
    private readonly Lock saving = new();

    /// <summary>Gets the work that ends in the review's folder.</summary>
    public Preparation<TileReviewFolder> Prepare(ViewerWork work) => drawn.Get(work.Study, async progress =>
    {
        var review = FolderOf(work);
        if (!review.IsDrawn)
            await DrawAsync(work, progress);
        return review;
    });

    /// <summary>Gets what a reader's page needs. The worker wrote it as a call in a script, of which only the data are taken.</summary>
    public object Describe(TileReviewFolder review, string reader)
    {
        using var file = OpenFile(review, TileReviewFolder.Index);
        var script = new StreamReader(file).ReadToEnd();
        var tiles = JsonElement.Parse(script[(script.IndexOf('(') + 1)..script.LastIndexOf(')')]);
        var own = review.Find(reader);
        var answers = own?.Answers.TakeWhile(answer => answer is not null) ?? [];
        return new { tiles, reader, answers, isUnblinded = own?.Proposals is not null, next = source.AfterReview };
    }

    /// <exception cref="LamellaException">The review has no such picture.</exception>
    public static Stream OpenPicture(ViewerWork work, string name) =>
        name.All(c => char.IsAsciiLetterOrDigit(c) || c == '-') ? OpenFile(FolderOf(work), $"tiles/{name}.jpg")
            : throw Problems.CreateNotFound();

    /// <summary>Stores a reader's answers durably.</summary>
    /// <param name="expected">The numbers of answers of which the page believes one to be stored; null if it does not say.</param>
    /// <exception cref="LamellaException">They belong to other tiles, are final, or would replace those of another page.</exception>
    public void Save(ViewerWork work, TileAnswers answers, string[]? expected)
    {
        lock (saving)
        {
            var stored = FolderOf(work).Find(answers.Reader);
            if (stored?.Proposals is not null)
                throw new LamellaException(ErrorCodes.RequestRefused, "Your answers are final, because you have seen the galleries.",
                    Reload);
            if (expected is not null && !expected.Contains($"{stored?.Named ?? 0}"))
                throw new LamellaException(ErrorCodes.ReviewOutdated, "You have continued this review in another window.", Reload);
            FolderOf(work).Save(answers);
        }

        if (answers.Named == answers.Answers.Length)
            source.OnReviewed(work.Study);
    }

    /// <summary>Makes a reader's answers final, so that the galleries cannot sway them, and stores the proposed patterns.</summary>
    /// <param name="patterns">Null keeps the stored ones.</param>
    /// <exception cref="LamellaException">The reader has not named all tiles, or a pattern is invalid.</exception>
    public void Unblind(ViewerWork work, string reader, ImmutableArray<string>? patterns)
    {
        if (!TissueKinds.AreProposals(patterns))
            throw new LamellaException(ErrorCodes.UsageWrong, "A proposal is invalid.",
                $"Give at most {TissueKinds.MaxCount} names. Each has {TissueKinds.NameRule}.");
        lock (saving)
        {
            var stored = FolderOf(work).Find(reader);
            if (stored is null || stored.Named < stored.Answers.Length)
                throw CreateUnfinished();
            FolderOf(work).Save(stored with { Proposals = patterns ?? stored.Proposals ?? [] });
        }
    }

    public static LamellaException CreateUnfinished() => new(ErrorCodes.RequestRefused,
        "The galleries show which tiles are decisive, so they follow the blinded review.",
            "Name all tiles, then choose 'See the galleries'.");

    public static TileReviewFolder FolderOf(ViewerWork work) => new(work.Review);

    private async Task DrawAsync(ViewerWork work, Action<JobProgress> progress)
    {
        var place = work.Review;
        DurableFile.CreateFolder(place);
        try
        {
            var job = await source.CreateTilesJobAsync(work.Study) with { Scratch = work.Job.Scratch };
            await workers.RunAsync(work, "tiles", job, result => result.Tiles, progress, CancellationToken.None);
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.CohortEmpty or ErrorCodes.UsageWrong or ErrorCodes.FileMissing)
        {
            // The hospital lacks the patients or the slides. The console then says so, and stops asking pathologists.
            JsonFile.Replace(TissueTask.FailureIn(place), LocalFault.Of(fault));
            throw;
        }
    }

    /// <summary>Opens a file that a worker wrote, unless a link leads out of the readers' folder.</summary>
    private static FileStream OpenFile(TileReviewFolder review, string name) =>
        (RealPath.Of(Path.Combine(review.Readers, name)) == Path.Combine(RealPath.Of(Path.GetDirectoryName(review.Readers)!),
            Path.GetFileName(review.Readers), name)
            ? JobFolder.OpenRegularFile(Path.Combine(review.Readers, name)) : null) ?? throw Problems.CreateNotFound();
}
