namespace Lamella.Storage;

/// <summary>Watches the queue in a store from which workers take slides, for the program that starts them and opens no slide.</summary>
/// <param name="store">The store's folder.</param>
/// <param name="name">The queue's name; the same command has the same queue.</param>
internal sealed class SlideQueueFolder(string store, string name)
{
    private const string HeartbeatName = "heartbeat";

    private readonly string folder = Path.Combine(QueuesOf(store), name);

    internal string Tickets => Path.Combine(folder, "tickets");

    /// <summary>Counts the slides that are not finished.</summary>
    public int CountSlides() => List().Count;

    /// <summary>Lists the slides that a worker has taken and not finished, for a message.</summary>
    public IReadOnlyList<string> ListTaken(string worker) =>
        [.. List().Where(ticket => ticket.Worker == worker).Select(ticket => PrintableText.Of(Read(ticket)))];

    /// <summary>Gives back the slides of a worker whose process has ended.</summary>
    public void End(string worker)
    {
        if (Directory.Exists(FolderOf(worker)))
            File.Delete(HeartbeatFileOf(worker));
    }

    /// <summary>Lists the tickets, large slides first.</summary>
    internal IReadOnlyList<SlideTicket> List()
    {
        try
        {
            return [.. Directory.GetFiles(Tickets).Where(file => !file.EndsWith(DurableFile.TemporaryExtension, StringComparison.Ordinal))
                .Select(file => SlideTicket.Parse(Path.GetFileName(file))).OrderBy(ticket => ticket.Slide, StringComparer.Ordinal)];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    }

    /// <summary>Reads the slide's path, relative to the folder of slides; empty if a power failure has damaged the ticket.</summary>
    internal string Read(SlideTicket ticket) => File.ReadAllText(PathOf(ticket));

    /// <summary>Gets the folder in which a worker writes.</summary>
    internal string FolderOf(string worker) => Path.Combine(folder, worker);

    /// <summary>Gets the file with a worker's heartbeat, which changes while the worker runs.</summary>
    internal string HeartbeatFileOf(string worker) => Path.Combine(FolderOf(worker), HeartbeatName);

    internal static string QueuesOf(string store) => Path.Combine(store, "private", "queues");

    internal string PathOf(SlideTicket ticket) => Path.Combine(Tickets, ticket.FileName);
}
