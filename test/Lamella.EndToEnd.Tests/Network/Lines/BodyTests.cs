using System.Net;

namespace Lamella.EndToEnd.Tests;

/// <summary>Files as HTTP bodies, while a round waits for the site that the test speaks for.</summary>
public abstract class BodyTests(Version version) : IAsyncLifetime
{
    private readonly SmallFederation study = SmallFederation.OfLargeModel();
    private readonly byte[] content = [.. Enumerable.Range(0, 600_000).Select(i => (byte)(i % 251))];
    private NetworkFederation federation = null!;
    private SiteIdentity identity = null!;
    private CoordinatorChannel channel = null!;
    private BlobRequests calls = null!;

    private string Blob => Convert.ToHexStringLower(SHA256.HashData(content));

    private string Model => federation.Coordinator.State.RunOf(study.RunId).Model;

    public async ValueTask InitializeAsync()
    {
        federation = new NetworkFederation(study) { Time = new ManualTime() };
        Directory.CreateDirectory(federation.PathOf("alpha"));
        new SiteFolder(federation.PathOf("alpha")).IsPaused = true;
        await federation.BeginAsync();
        await Eventually.HoldsAsync(() => federation.Coordinator.State.RunOf(study.RunId).Phase is RunPhase.Collecting or RunPhase.Waiting);
        identity = await federation.IdentityOfAsync("alpha");
        channel = CoordinatorChannel.Of(identity);
        calls = new BlobRequests(channel.Http, version);
    }

    public async ValueTask DisposeAsync()
    {
        var broken = federation.Broken;
        channel.Dispose();
        identity.Dispose();
        await federation.DisposeAsync();
        study.Dispose();
        GC.SuppressFinalize(this);
        Assert.Empty(broken);
    }

    [Fact]
    public async Task Invalid_requests_get_their_codes()
    {
        using var stranger = HostileDialling.Http(identity.Address, null);
        stranger.DefaultRequestVersion = version;
        channel.Http.DefaultRequestVersion = version;
        (HttpClient Client, string Path, string Code)[] requests =
        [
            (stranger, $"/blobs/{Model}?offset=0", ErrorCodes.CallerRefused),
            (channel.Http, $"/blobs/{new string('a', 64)}?offset=0", ErrorCodes.CallerRefused),
            (channel.Http, "/blobs/ledger.key.pem?offset=0", ErrorCodes.MessageUnreadable),
            (channel.Http, $"/blobs/{Model}?offset=-1", ErrorCodes.MessageUnreadable),
            (channel.Http, $"/blobs/{Model}?offset=999999999", ErrorCodes.MessageUnreadable),
        ];
        foreach (var (client, path, code) in requests)
        {
            using var response = await client.GetAsync(path);
            Assert.Equal(code, WireFaults.FromWire(WireFaults.FromWire(response))?.Code);
        }

        var changed = content.ToArray();
        changed[^1]++;
        Assert.Equal(ErrorCodes.BlobCorrupt, await CodeOfAsync(UploadAsync(0, changed)));
        Assert.Equal((0L, false), await calls.FindAsync(Blob, default));
    }

    [Fact]
    public async Task An_upload_that_is_refused_in_the_middle_of_its_body_gets_the_code_at_its_next_request()
    {
        const int TooLong = 8 << 20;
        ReadOnlyMemory<byte>[] pieces = [new byte[TooLong]];
        Assert.Null(await CodeOfAsync(calls.UploadAsync(Blob, 0, TooLong, pieces.ToAsyncEnumerable(), default)));
        Assert.Equal(ErrorCodes.UpdateRefused, await CodeOfAsync(calls.FindAsync(Blob, default)));
        Assert.Equal((0L, false), await calls.FindAsync(Blob, default));
    }

    [Fact]
    public async Task An_upload_on_a_silent_connection_gives_way_and_is_resumed_where_it_stopped()
    {
        var silence = new TaskCompletionSource();
        var abandoned = await StallAsync(silence.Task);
        Assert.Equal((PieceBuffer.Bytes, false), await calls.FindAsync(Blob, default));
        await UploadAsync(PieceBuffer.Bytes, content.AsMemory(PieceBuffer.Bytes));
        Assert.True((await calls.FindAsync(Blob, default)).IsWhole);
        silence.SetResult();
        Assert.Null(await CodeOfAsync(abandoned));
    }

    [Fact]
    public async Task An_open_upload_of_a_revoked_site_ends_and_the_site_learns_why()
    {
        var silence = new TaskCompletionSource();
        var upload = await StallAsync(silence.Task);
        await federation.Coordinator.RevokeAsync(identity.Site, "the key was lost");
        ((ManualTime)federation.Time).Advance(TimeSpan.FromSeconds(5));
        await Eventually.HoldsAsync(() => IsClosed(PartialFile()!));
        silence.SetResult();

        await CodeOfAsync(upload);
        Assert.Equal(ErrorCodes.CallerRefused, await CodeOfAsync(calls.FindAsync(Blob, default)));
        Assert.Equal(PieceBuffer.Bytes, PartialFile()!.Length);
    }

    private static bool IsClosed(FileInfo file)
    {
        try
        {
            file.Open(FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static async Task<string?> CodeOfAsync(Task call) =>
        WireFaults.FromWire(await Assert.ThrowsAsync<Grpc.Core.RpcException>(() => call.WaitAsync(Eventually.Longest)))?.Code;

    private FileInfo? PartialFile() => new DirectoryInfo(CoordinatorFolder.Open(federation.PathOf("coordinator")).Incoming)
        is { Exists: true } folder ? folder.EnumerateFiles().SingleOrDefault() : null;

    private Task UploadAsync(long offset, ReadOnlyMemory<byte> rest) =>
        calls.UploadAsync(Blob, offset, content.Length, new[] { rest }.ToAsyncEnumerable(), default);

    /// <summary>Starts an upload that is silent after its first piece, and returns when that has arrived.</summary>
    private async Task<Task> StallAsync(Task silence)
    {
        var upload = calls.UploadAsync(Blob, 0, content.Length, Pieces(), default);
        await Eventually.HoldsAsync(() => PartialFile()?.Length == PieceBuffer.Bytes);
        return upload;

        async IAsyncEnumerable<ReadOnlyMemory<byte>> Pieces()
        {
            yield return content.AsMemory(0, PieceBuffer.Bytes);
            await silence;
            yield return content.AsMemory(PieceBuffer.Bytes);
        }
    }
}

public sealed class Http1BodyTests() : BodyTests(HttpVersion.Version11);

public sealed class Http2BodyTests() : BodyTests(HttpVersion.Version20);
