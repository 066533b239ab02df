namespace Lamella.Pathology;

/// <summary>
/// A queue in a store from which workers take slides, on one machine or on many that share the disk. A worker takes a slide by renaming its
/// ticket, which succeeds for one worker only, also on a network share. It writes to a folder of its own, and deletes the ticket when the
/// slide's row is there. The next ordinary extraction collects rows and bags.
/// </summary>
/// <remarks>
/// Fixed shards would wait for the slowest node, and job arrays differ between schedulers. Large files go first, because counting
/// tiles would mean opening every slide before any worker starts.
/// </remarks>
/// <param name="store">The store's folder.</param>
/// <param name="name">The queue's name; the same command has the same queue.</param>
internal sealed class SlideQueue(string store, string name)
{
    private const string RowsName = "rows";

    private readonly SlideQueueFolder files = new(store, name);

    /// <inheritdoc cref="SlideQueueFolder.CountSlides"/>
    public int CountSlides() => files.CountSlides();

    /// <summary>Lists the tickets, large slides first.</summary>
    internal IReadOnlyList<SlideTicket> List() => files.List();

    /// <summary>Adds a slide.</summary>
    internal void Add(SlideTicket ticket, string file)
    {
        Directory.CreateDirectory(files.Tickets);
        var path = files.PathOf(ticket);
        File.WriteAllText(path + DurableFile.TemporaryExtension, file);
        File.Move(path + DurableFile.TemporaryExtension, path, overwrite: true);
    }

    /// <summary>Takes a ticket for a worker; null if another was faster.</summary>
    internal SlideTicket? Take(SlideTicket ticket, string worker)
    {
        var taken = ticket with { Worker = worker };
        try
        {
            File.Move(files.PathOf(ticket), files.PathOf(taken), overwrite: true);
            return taken;
        }
        catch (IOException)
        {
            // A network share may rename the file and lose the answer.
            return File.Exists(files.PathOf(taken)) ? taken : null;
        }
    }

    /// <summary>Reads the slide's path, relative to the folder of slides; empty if a power failure has damaged the ticket.</summary>
    internal string Read(SlideTicket ticket) => files.Read(ticket);

    /// <summary>Saves a slide's row and deletes its ticket, unless the slide was given to another worker meanwhile.</summary>
    internal void Finish(SlideTicket ticket, SlideRecord? record)
    {
        if (!File.Exists(files.PathOf(ticket)))
            return;
        if (record is not null)
            JsonFile.Replace(Path.Combine(FolderOf(ticket.Worker!), RowsName, ticket.Slide + ".json"), record);
        File.Delete(files.PathOf(ticket));
    }

    /// <summary>Gets the folder in which a worker writes.</summary>
    internal string FolderOf(string worker) => files.FolderOf(worker);

    /// <summary>Gets the file with a worker's heartbeat, which changes while the worker runs.</summary>
    internal string HeartbeatFileOf(string worker) => files.HeartbeatFileOf(worker);

    /// <summary>Moves what workers have finished into the store, and deletes queues without tickets.</summary>
    /// <returns>The rows, by file.</returns>
    internal static IReadOnlyDictionary<string, SlideRecord> Collect(SlideStore store, BagCommitter committer)
    {
        var collected = new Dictionary<string, SlideRecord>();
        if (!Directory.Exists(SlideQueueFolder.QueuesOf(store.Folder)))
            return collected;
        foreach (var folder in Directory.GetDirectories(SlideQueueFolder.QueuesOf(store.Folder)))
        {
            var isFinished = new SlideQueue(store.Folder, Path.GetFileName(folder)).CountSlides() == 0;
            foreach (var worker in Directory.GetDirectories(folder).Where(inner => Directory.Exists(Path.Combine(inner, RowsName))))
            {
                using var part = SlideStore.OpenPart(store.Folder, worker);
                foreach (var row in Directory.GetFiles(Path.Combine(worker, RowsName), "*.json"))
                {
                    var record = JsonFile.Read<SlideRecord>(row)!;
                    committer.Collect(part, record);
                    collected[record.File] = record;
                    File.Delete(row);
                }
            }

            if (isFinished)
                Directory.Delete(folder, recursive: true);
        }

        return collected;
    }
}
