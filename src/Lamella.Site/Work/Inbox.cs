namespace Lamella.Site;

/// <summary>Keeps the files of the current order. Each is hashed once: while it is downloaded, or when a restarted site finds it.</summary>
/// <param name="gate">Downloads the files.</param>
internal sealed class Inbox(string folder, EgressGate gate)
{
    private HashSet<string> checkedFiles = [];

    /// <summary>Gets the files of an order, and deletes those of earlier ones. One call at a time.</summary>
    public async Task<RoundFiles> FetchAsync(SiteOrder order, StudyProtocol protocol, CancellationToken cancellation)
    {
        var (model, control, totals) = RoundFiles.HashesOf(order);
        var previous = new Dictionary<string, string>();
        foreach (var sha256 in (order as RoundOrder)?.Attempt?.Run?.Masks?.GetPreviousFiles() ?? [])
            previous[sha256] = await GetAsync(sha256);
        var files = new RoundFiles(await GetAsync(model), control is null ? null : await GetAsync(control),
            totals is null ? null : await GetAsync(totals))
        {
            Previous = previous,
        };
        checkedFiles = [.. files.ByName().Values, .. previous.Values];
        foreach (var old in Directory.GetFiles(folder).Except(checkedFiles))
            File.Delete(old);
        return files;

        async Task<string> GetAsync(string sha256)
        {
            var path = Path.Combine(folder, sha256);
            if (checkedFiles.Contains(path) ? File.Exists(path) : JobFolder.HasHash(path, sha256))
                return path;

            // U1 download
            var part = path + DurableFile.TemporaryExtension;
            await gate.DownloadAsync(sha256, part, UpdateLayout.GetMaxModelBytes(protocol), cancellation);
            File.Move(part, path, overwrite: true);
            return path;
        }
    }
}
