namespace Lamella.Site;

/// <summary>
/// Logs crashes and broken rules of workers in <c>worker.log</c> in the site's folder, one line of JSON each. The log stays at the site.
/// </summary>
internal sealed class WorkerIncidentLog(string path)
{
    /// <summary>Number of incidents in memory, for the status.</summary>
    private const int MaxRecent = 20;

    private static readonly JsonSerializerOptions Options = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    private readonly Lock gate = new();

    /// <summary>Gets the latest incidents since the site's start, oldest first.</summary>
    public ImmutableArray<WorkerIncident> Recent { get; private set; } = [];

    /// <summary>Gets the number of lines about a study, and their bytes.</summary>
    public (int Count, long Bytes) LinesOf(string study)
    {
        lock (gate)
        {
            var lines = File.Exists(path) ? File.ReadLines(path).Where(l => l.Contains(study, StringComparison.Ordinal)).ToList() : [];
            return (lines.Count, lines.Sum(l => Encoding.UTF8.GetByteCount(l) + 1L));
        }
    }

    /// <summary>Deletes the lines about a study.</summary>
    public void DeleteStudy(string study)
    {
        lock (gate)
        {
            Recent = [.. Recent.Where(i => i.Run.ProtocolSha256 != study)];
            if (LinesOf(study).Count == 0)
                return;
            var left = File.ReadLines(path).Where(l => !l.Contains(study, StringComparison.Ordinal)).ToList();
            DurableFile.Replace(path, file =>
            {
                foreach (var line in left)
                    file.Write(Encoding.UTF8.GetBytes(line + "\n"));
            });
        }
    }

    /// <summary>Adds an incident; it is stored durably when this method returns.</summary>
    public void Add(WorkerIncident incident)
    {
        lock (gate)
        {
            Recent = [.. Recent.TakeLast(MaxRecent - 1), incident];
            using var file = new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.Read);
            JsonSerializer.Serialize(file, incident, Options);
            file.WriteByte((byte)'\n');
            file.Flush(flushToDisk: true);
        }
    }
}
