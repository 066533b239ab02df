using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace Lamella.Pathology;

/// <summary>
/// Extracts feature bags from a folder of slides, as a pipeline with bounded queues:
/// <list type="number">
/// <item>the preparer opens the slides, at most two ahead, and determines verdict and tiles;</item>
/// <item>readers read batches of tiles in parallel;</item>
/// <item>the calling thread encodes the batches in order. After a slide's last batch it writes the bag, then the row of the
/// catalogue.</item>
/// </list>
/// An interrupted run repeats at most one slide. A failed slide gets a verdict and does not stop the others; a full disk ends the run.
/// </summary>
internal sealed class Extractor : IDisposable
{
    private const int MaxBufferBytes = 32 << 20;

    private readonly ExtractionJob job;
    private readonly Func<SlideWork, SlideRecord> commit;
    private readonly ExtractionTally tally;
    private readonly CancellationTokenSource stop;
    private readonly BlockingCollection<SlideWork> prepared = new(boundedCapacity: 2);
    private readonly BlockingCollection<TileBuffer> free = [], ordered = [];
    private readonly Lock taking = new();
    private SlideWork? current;
    private int next, readersLeft;
    private Exception? firstFault;

    private Extractor(ExtractionJob job, Func<SlideWork, SlideRecord> commit, ExtractionTally tally, CancellationTokenSource stop)
    {
        (this.job, this.commit, this.tally, this.stop) = (job, commit, tally, stop);
        readersLeft = job.ReaderCount;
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
            Run(job, preparer.Order(folder.Slides).Select(preparer.Prepare), committer.Commit, tally, stop);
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
    internal static void Run(ExtractionJob job, IEnumerable<SlideWork> slides, Func<SlideWork, SlideRecord> commit, ExtractionTally tally,
        CancellationTokenSource stop)
    {
        using var extractor = new Extractor(job, commit, tally, stop);
        extractor.Extract(slides);
    }

    public void Dispose()
    {
        prepared.Dispose();
        free.Dispose();
        ordered.Dispose();
    }

    private void Extract(IEnumerable<SlideWork> slides)
    {
        var tileBytes = job.Feed.TileBytes;
        var batch = Math.Clamp(MaxBufferBytes / tileBytes, 1, job.Encoder.Batch);
        var buffers = Enumerable.Range(0, (2 * job.ReaderCount) + 2).Select(_ => new TileBuffer(batch, tileBytes)).ToArray();
        Array.ForEach(buffers, free.Add);
        var workers = new List<Task> { Start(() => Prepare(slides)) };
        workers.AddRange(Enumerable.Range(0, job.ReaderCount).Select(_ => Start(ReadBatches)));
        try
        {
            EncodeBatches();
        }
        catch (Exception fault)
        {
            Interlocked.CompareExchange(ref firstFault, fault, null);
            stop.Cancel();
        }
        finally
        {
            Task.WaitAll([.. workers], CancellationToken.None);
            while (prepared.TryTake(out var work))
                work.Dispose();
            current?.Dispose();
            foreach (var buffer in buffers)
            {
                buffer.Slide?.Dispose();
                buffer.Dispose();
            }
        }

        if (firstFault is not null)
            ExceptionDispatchInfo.Throw(firstFault);
    }

    /// <summary>Starts a thread of the pipeline. An exception in it ends the run.</summary>
    private Task Start(Action work) => Task.Factory.StartNew(
        () =>
        {
            try
            {
                work();
            }
            catch (Exception fault)
            {
                Interlocked.CompareExchange(ref firstFault, fault, null);
                stop.Cancel();
            }
        },
        CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private void Prepare(IEnumerable<SlideWork> slides)
    {
        try
        {
            foreach (var work in slides)
                prepared.Add(work, stop.Token);
        }
        finally
        {
            prepared.CompleteAdding();
        }
    }

    private void ReadBatches()
    {
        try
        {
            while (GetNextBatch() is { } buffer)
                ReadBatch(buffer);
        }
        finally
        {
            if (Interlocked.Decrement(ref readersLeft) == 0)
                ordered.CompleteAdding();
        }
    }

    /// <summary>
    /// Gets the next batch in order, or null at the end. A slide without tiles gives an empty batch, so that slides finish in order.
    /// </summary>
    private TileBuffer? GetNextBatch()
    {
        lock (taking)
        {
            if (current is null)
            {
                if (!prepared.TryTake(out current, Timeout.Infinite, stop.Token))
                    return null;
                next = 0;
            }

            var buffer = free.Take(stop.Token);
            buffer.Assign(current, next, Math.Min(buffer.Capacity, current.Tiles.Count - next));
            next += buffer.Count;
            if (buffer.IsLast)
                current = null;
            ordered.Add(buffer, stop.Token);
            return buffer;
        }
    }

    private void ReadBatch(TileBuffer buffer)
    {
        var slide = buffer.Slide;
        try
        {
            for (var i = 0; i < buffer.Count && slide.Fault is null; i++)
            {
                stop.Token.ThrowIfCancellationRequested();
                job.Feed.Prepare(rgb => slide.Read(buffer.First + i, job.Encoder.InputSize, rgb), buffer.Tile(i));
            }

            buffer.Complete(fault: null);
        }
        catch (Exception fault)
        {
            slide.Fault = fault;
            buffer.Complete(fault);
        }
    }

    private void EncodeBatches()
    {
        var encoder = new ReusingEncoder(job);
        tally.Report();
        foreach (var buffer in ordered.GetConsumingEnumerable(stop.Token))
        {
            buffer.Wait(stop.Token);
            var slide = buffer.Slide;
            if (buffer.First == 0)
                slide.Started = job.Time.GetTimestamp();
            if (slide.Fault is null && buffer.Count > 0)
            {
                Encode(buffer, slide, encoder);
                tally.AddTiles(slide, buffer.Count);
            }

            if (buffer.IsLast)
            {
                tally.AddSlide(slide, commit(slide));
                slide.Dispose();
            }

            tally.Report();
            free.Add(buffer);
        }

        stop.Token.ThrowIfCancellationRequested();
    }

    private void Encode(TileBuffer buffer, SlideWork slide, ReusingEncoder encoder)
    {
        try
        {
            tally.AddSkipped(encoder.Encode(buffer));
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.FeatureNotFinite)
        {
            slide.Fault = fault;
        }
    }
}
