using System.Collections.Concurrent;

namespace Lamella.Pathology;

/// <summary>
/// Extracts feature bags from a folder of slides. A limited number of slides is under way at once:
/// <list type="number">
/// <item>one thread goes through the slides, and starts a thread for each that has no bag yet;</item>
/// <item>that thread examines its slide, waits until the <see cref="TilePipeline"/> has encoded the tiles, and writes the bag;</item>
/// <item>the calling thread saves the rows of the catalogue, in the order of the slides.</item>
/// </list>
/// An interrupted run repeats only the slides under way. A failed slide gets a verdict and does not stop the others; a full disk ends the
/// run.
/// </summary>
internal sealed class Extractor : IDisposable
{
    private readonly ExtractionTally tally;
    private readonly PipelineThreads threads;
    private readonly StoredFeatures reused;
    private readonly BagWriter writer;
    private readonly TilePipeline tiles;
    private readonly BlockingCollection<BegunSlide> begun = [];
    private readonly SemaphoreSlim room;
    private readonly TimeProvider time;

    /// <summary>The slides that are not committed yet. Only the thread that begins them changes this.</summary>
    private readonly List<BegunSlide> underWay = [];

    private Extractor(ExtractionJob job, SlideStore store, ExtractionTally tally, CancellationTokenSource stop)
    {
        this.tally = tally;
        time = job.Time;
        threads = new PipelineThreads(stop);
        reused = new StoredFeatures(job);
        writer = new BagWriter(job, store);
        room = new SemaphoreSlim(job.SlidesAtOnce);
        tiles = new TilePipeline(job, tally, threads);
    }

    /// <summary>Extracts slides into a store.</summary>
    /// <exception cref="LamellaException">The folder is unreadable, or the disk is full. Finished bags are kept, and the next run resumes
    /// from them.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled. Finished bags are kept.</exception>
    public static ExtractionSummary Run(ExtractionJob job, SlideStore store, CancellationToken cancellationToken = default)
    {
        var listed = new FolderOfSlides(job, store.Folder, cancellationToken);
        var folder = listed.Content;
        job = listed.Job;
        DuplicateNameCheck.RequireClearOverrides(job, listed.Slides);
        var unusedRegions = RegionFiles.FindUnused(job, listed.Slides);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var committer = new BagCommitter(job, store);
        var collected = SlideQueue.Collect(store, committer);
        var preparer = new SlidePreparer(job, store, listed.Slides, stop.Token);
        var tally = new ExtractionTally(job, folder.Slides.Count, folder.Slides.Sum(preparer.GetBytes), collected);
        try
        {
            Run(job, store, preparer.Order(folder.Slides).Select(preparer.Prepare), committer.Commit, tally, stop);
            DeletedSlides.Update(store.Catalogue, job.SlideFolder, followsFolder: job.SkipsUnlinked);
        }
        finally
        {
            // Write the slide table even after an error, so that finished bags are usable.
            store.UpdateSlideTable();
        }

        listed.WriteInventory(store);
        return tally.ToSummary(folder with { Slides = listed.Slides }, unusedRegions, store.Catalogue.CountGone());
    }

    /// <summary>Extracts slides in the given order.</summary>
    /// <param name="slides">Prepares them, on a thread of the pipeline.</param>
    /// <param name="commit">Saves a finished slide.</param>
    internal static void Run(ExtractionJob job, SlideStore store, IEnumerable<SlideWork> slides, Func<SlideWork, SlideRecord> commit,
        ExtractionTally tally, CancellationTokenSource stop)
    {
        using var extractor = new Extractor(job, store, tally, stop);
        extractor.Extract(slides, commit);
    }

    public void Dispose()
    {
        tiles.Dispose();
        begun.Dispose();
        room.Dispose();
    }

    private void Extract(IEnumerable<SlideWork> slides, Func<SlideWork, SlideRecord> commit)
    {
        threads.Start(() => BeginAll(slides));
        threads.Run(() => CommitAll(commit));
        threads.WaitForAll();

        // After an error, a slide is closed only when no thread reads it any more.
        foreach (var slide in underWay)
        {
            slide.Finished.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            if (!slide.Committed.Task.IsCompleted)
                slide.Work.Dispose();
        }

        threads.ThrowFirstFault();
    }

    private void BeginAll(IEnumerable<SlideWork> slides)
    {
        var turn = Task.CompletedTask;

        // The room comes first, because a slide from a shared queue is lost to the other workers.
        room.Wait(threads.Stopping);
        foreach (var work in slides)
        {
            // Committing a slide may delete the files of the same content, or of that which its file had before.
            foreach (var earlier in underWay.Where(earlier => earlier.Concerns(work.Record.Slide)))
                earlier.Committed.Task.Wait(threads.Stopping);
            underWay.RemoveAll(earlier => earlier.Committed.Task.IsCompleted);

            var slide = new BegunSlide(work);
            if (work.Examine is not null)
            {
                var ownTurn = turn;
                slide.Finished = PipelineThreads.StartAlone(() => Finish(slide, ownTurn));
                turn = slide.Queued.Task;
            }

            underWay.Add(slide);
            begun.Add(slide, threads.Stopping);
            room.Wait(threads.Stopping);
        }

        begun.CompleteAdding();
    }

    /// <param name="turn">Ends when the slide before it has queued its tiles.</param>
    private void Finish(BegunSlide slide, Task turn)
    {
        var start = time.GetTimestamp();
        var work = slide.Work.Examine!();
        slide.Work = work;
        if (work.Tiles.Count > 0)
            work.Known = reused.Read(work.Record);
        tally.AddReading(time.GetElapsedTime(start));

        turn.Wait(threads.Stopping);
        var encoded = tiles.Add(work);
        slide.Queued.SetResult();
        encoded.Wait(threads.Stopping);
        work.Record = writer.Write(work);
    }

    private void CommitAll(Func<SlideWork, SlideRecord> commit)
    {
        tally.Report();
        foreach (var slide in begun.GetConsumingEnumerable(threads.Stopping))
        {
            slide.Finished.GetAwaiter().GetResult();
            tally.AddSlide(slide.Work, commit(slide.Work));
            slide.Work.Dispose();
            slide.Committed.SetResult();
            room.Release();
        }

        threads.Stopping.ThrowIfCancellationRequested();
        tiles.Complete();
    }

    private sealed class BegunSlide(SlideWork planned)
    {
        public SlideWork Work { get; set; } = planned;

        /// <summary>Gets what ends when its tiles wait for the readers.</summary>
        public TaskCompletionSource Queued { get; } = new();

        /// <summary>Gets or sets what ends when it can be committed.</summary>
        public Task Finished { get; set; } = Task.CompletedTask;

        public TaskCompletionSource Committed { get; } = new();

        /// <summary>Gets whether its commit may change the files of a slide.</summary>
        public bool Concerns(string slide) => Work.Record.Slide == slide || Work.Before?.Slide == slide;
    }
}
