namespace Lamella.Bench;

/// <summary>Runs drafted studies between a coordinator and one process for each hospital, under the starting policy.</summary>
internal sealed class StudyFederation(DemoFolder folder, DemoFederation hosts) : IAsyncDisposable
{
    private const string Person = "the benchmark";

    /// <summary>Gets the folder that contains each site's folder.</summary>
    public string SitesFolder => folder.Hosts;

    /// <summary>Starts the coordinator and the hospitals of a study.</summary>
    public static async Task<StudyFederation> StartAsync(string path, DraftedStudy first, CancellationToken cancellation)
    {
        var folder = DemoFolder.Open(path, await File.ReadAllTextAsync(first.File, cancellation));
        var protocol = folder.ReadProtocol();
        foreach (var site in protocol.Sites)
            Directory.CreateDirectory(Path.Combine(folder.Data, site.Id.Value));
        return new StudyFederation(folder, await DemoFederation.StartAsync(folder, protocol, new(TextWriter.Null), cancellation));
    }

    /// <summary>Proposes a study, approves it at each hospital, waits for its end, and fetches its results.</summary>
    public async Task RunAsync(DraftedStudy draft, string results, DemoTerminal terminal, CancellationToken cancellation)
    {
        var protocol = ProtocolReader.ReadOrThrow(draft.File, []);
        await hosts.ProposeAsync(draft.File, "To check a drafted study.", Person, cancellation);
        foreach (var site in protocol.Sites)
        {
            var (map, data) = SiteMapLocator.Find(draft.File, protocol.Study, site.Id, draft.Data);
            await hosts.ApproveAsync(protocol, site.Id, data, Person, "data steward", cancellation, map);
        }

        await terminal.ShowAsync(cancellation, "study", "watch", protocol.Study, "--at", hosts.CoordinatorPlace);
        await terminal.ShowAsync(cancellation, "study", "fetch", protocol.Study, "--at", hosts.CoordinatorPlace, "--out", results);
    }

    public ValueTask DisposeAsync() => hosts.DisposeAsync();
}
