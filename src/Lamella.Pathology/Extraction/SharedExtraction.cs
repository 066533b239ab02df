using System.Collections.Concurrent;

namespace Lamella.Pathology;

/// <summary>
/// Shares an extraction among workers: one process plans it, any number take slides from the queue, and an ordinary extraction
/// (<see cref="Extractor"/>) collects what they made. Store and catalogue end as after one process.
/// </summary>
internal static class SharedExtraction
{
    /// <summary>Queues the slides that must be examined, unless they are in the queue.</summary>
    /// <param name="store">The store, open for writing; what workers of an interrupted run have finished is collected first.</param>
    /// <param name="queue">The queue's name.</param>
    /// <exception cref="LamellaException">The folder is unreadable, or the disk is full.</exception>
    public static void Plan(ExtractionJob job, SlideStore store, string queue, CancellationToken cancellationToken = default)
    {
        var folder = new FolderOfSlides(job, store.Folder, cancellationToken);
        job = folder.Job;
        DuplicateNameCheck.RequireClearOverrides(job, folder.Slides);
        _ = RegionFiles.FindUnused(job, folder.Slides);
        var slides = new SlideQueue(store.Folder, queue);

        // First the tickets, then the rows: a slide that is finished meanwhile has one or the other.
        var queued = slides.List().Select(ticket => ticket.Slide).ToHashSet();
        SlideQueue.Collect(store, new BagCommitter(job, store));
        var preparer = new SlidePreparer(job, store, folder.Slides, cancellationToken);
        foreach (var file in folder.Content.Slides.Where(preparer.IsNew))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (SlideTicket.Of(file, preparer.GetBytes(file)) is var ticket && !queued.Contains(ticket.Slide))
                slides.Add(ticket, file);
        }
    }

    /// <summary>Extracts slides from a queue until all are finished, also by others.</summary>
    /// <param name="store">The store's folder.</param>
    /// <param name="queue">The queue's name.</param>
    /// <param name="worker">This worker's name, letters and digits; nobody else has had it.</param>
    /// <exception cref="LamellaException">The disk is full.</exception>
    public static void Work(ExtractionJob job, string store, string queue, string worker, CancellationToken cancellationToken = default)
    {
        var slides = new SlideQueue(store, queue);
        using var member = new QueueMember(slides, worker, job.Time);
        using var part = SlideStore.OpenPart(store, slides.FolderOf(worker));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        if (job.Progress is { } progress)
            job = job with { Progress = new QueueProgress(slides, progress, job.Time) };
        var preparer = new SlidePreparer(job, part, [], stop.Token);
        var committer = new BagCommitter(job, part);
        var tickets = new ConcurrentQueue<SlideTicket>();
        Extractor.Run(job, part, TakeSlides(), Commit, new ExtractionTally(job, 0, 0, new Dictionary<string, SlideRecord>()), stop);

        IEnumerable<SlideWork> TakeSlides()
        {
            foreach (var (ticket, file) in member.TakeAll(stop.Token))
            {
                tickets.Enqueue(ticket);
                yield return preparer.Prepare(file);
            }
        }

        SlideRecord Commit(SlideWork work)
        {
            var record = committer.Commit(work);

            // Slides are committed in the order in which they were taken.
            tickets.TryDequeue(out var ticket);
            slides.Finish(ticket, record);
            return record;
        }
    }

    /// <summary>Reports the progress of all workers together, with this worker's speed.</summary>
    private sealed class QueueProgress : IProgress<ExtractionProgress>
    {
        private readonly SlideQueue queue;
        private readonly IProgress<ExtractionProgress> progress;
        private readonly TimeProvider time;
        private readonly long started;
        private readonly (int Slides, long Bytes) total;
        private (int Slides, long Bytes) left;
        private int own;

        public QueueProgress(SlideQueue queue, IProgress<ExtractionProgress> progress, TimeProvider time)
        {
            (this.queue, this.progress, this.time, started) = (queue, progress, time, time.GetTimestamp());
            left = total = GetLeft();
        }

        public void Report(ExtractionProgress value)
        {
            // Others may have added slides to the queue.
            if (value.SlidesDone > own && GetLeft() is var now)
                (own, left) = (value.SlidesDone, (Math.Min(left.Slides, now.Slides), Math.Min(left.Bytes, now.Bytes)));
            var done = total.Bytes - left.Bytes;
            progress.Report(value with
            {
                SlidesDone = total.Slides - left.Slides,
                SlidesTotal = total.Slides,
                Left = done > 0 && left.Bytes > 0 ? time.GetElapsedTime(started) * (left.Bytes / (double)done) : null,
            });
        }

        private (int Slides, long Bytes) GetLeft() => queue.List() is var tickets
            ? (tickets.Count, tickets.Sum(ticket => ticket.Bytes)) : default;
    }
}
