using System.Net;
using Grpc.Core;

namespace Lamella.EndToEnd.Tests;

/// <summary>Names of files that would be paths, and files of others.</summary>
[Collection(nameof(HostileGround))]
public class BlobNameTests(HostileGround ground)
{
    public static TheoryData<string> Names =>
        ["../../../../etc/passwd", "../ledger.key.pem", new string('.', 31), new string('/', 33), new string('A', 64), new string('a', 63)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_name_that_is_no_hash_is_refused_at_every_call(string name)
    {
        using var channel = CoordinatorChannel.Of(ground.Mallory);

        Assert.All(await RequestAsync(channel, Uri.EscapeDataString(name)), code => Assert.Equal(ErrorCodes.MessageUnreadable, code));
        Assert.Empty(ground.Federation.Broken);
    }

    [Fact]
    public async Task A_site_that_takes_part_in_nothing_gets_no_model_and_leaves_no_file()
    {
        using var channel = CoordinatorChannel.Of(ground.Mallory);
        var model = ground.Federation.Coordinator.State.Runs.Values.Single().Model!;

        Assert.All(await RequestAsync(channel, model), code => Assert.Equal(ErrorCodes.CallerRefused, code));
        var folder = CoordinatorFolder.Open(ground.Federation.PathOf("coordinator"));
        Assert.DoesNotContain(Directory.Exists(folder.Incoming) ? Directory.GetFiles(folder.Incoming) : [],
            f => Path.GetFileName(f).StartsWith("mallory", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("models/..%2F..%2Fledger.key.pem")]
    [InlineData("models/%2e%2e%2fledger.key.pem")]
    [InlineData("models/ledger.key.pem")]
    public async Task The_local_socket_hands_out_models_and_no_other_file(string path)
    {
        using var client = new LocalClient(CoordinatorFolder.Open(ground.Federation.PathOf("coordinator")).Socket, "coordinator run");
        await Assert.ThrowsCodeAsync(ErrorCodes.RequestRefused, () => client.GetAsync<object>(path, CancellationToken.None));
    }

    /// <summary>Makes each request about a file, and gets the codes of their refusals.</summary>
    private static async Task<List<string?>> RequestAsync(CoordinatorChannel channel, string hash)
    {
        var blobs = new BlobRequests(channel.Http, HttpVersion.Version11);
        Func<Task>[] calls =
        [
            () => blobs.FindAsync(hash, default),
            async () => await blobs.DownloadAsync(hash, 0, default).ToListAsync(),
            () => blobs.UploadAsync(hash, 0, 0, AsyncEnumerable.Empty<ReadOnlyMemory<byte>>(), default),
        ];
        var codes = new List<string?>();
        foreach (var call in calls)
            codes.Add(WireFaults.FromWire(await Assert.ThrowsAsync<RpcException>(call))?.Code);
        return codes;
    }
}
