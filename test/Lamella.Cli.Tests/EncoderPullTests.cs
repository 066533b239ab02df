using System.CommandLine;
using System.Net;

namespace Lamella.Cli.Tests;

/// <summary>Downloads from a server on loopback that answers as huggingface.co does.</summary>
public sealed class EncoderPullTests : FolderTests
{
    private const string Commit = "abc123";

    private readonly string address = $"http://127.0.0.1:{Ports.FindFree()}/";
    private readonly string files = $"http://127.0.0.1:{Ports.FindFree()}/";
    private readonly List<string?> ranges = [];

    public EncoderPullTests()
    {
        // No test may read the token of whoever runs it.
        Environment.SetEnvironmentVariable("HF_TOKEN_PATH", null);
        Environment.SetEnvironmentVariable("HF_HUB_CACHE", PathOf("hub"));
        Environment.SetEnvironmentVariable("HF_HOME", Folder);
        Environment.SetEnvironmentVariable("HF_TOKEN", "of-the-test");
        PublishedModel.Timm().Save(PathOf("remote"));
    }

    private Queue<string> Waits { get; } = [];

    /// <summary>Gets or sets the header that has the hashes in place of the listing.</summary>
    private string? HashHeader { get; set; }

    private int Breaks { get; set; }

    private bool IsChanged { get; set; }

    [Fact]
    public async Task A_gated_download_that_breaks_is_continued_checked_and_added_with_its_licence()
    {
        using var server = Serve();

        Environment.SetEnvironmentVariable("HF_TOKEN", null);
        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync, "HF_TOKEN is not set");
        File.WriteAllText(PathOf("token"), "of-the-test\n");
        IsChanged = true;
        await Assert.ThrowsCodeAsync(ErrorCodes.EncoderRefused, PullAsync, "SHA-256");
        (IsChanged, Breaks) = (false, 1);
        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync);
        var said = await PullAsync();

        Assert.Equal([null, null, "bytes=1000-"], ranges);
        Assert.Contains($"{HashOf("model.safetensors")}  model.safetensors", said);
        var added = Assert.Single(new EncoderRegistry(PathOf("encoders")).List());
        Assert.Equal(("tiny", "apache-2.0"), (added.Name, added.Licence));
        Assert.Contains("The download stays in", said);
        Assert.Empty(Directory.GetFiles(PathOf("encoders"), "*.part", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task The_token_follows_the_hub_to_a_new_name_and_not_to_the_server_of_its_files()
    {
        using var server = Serve();

        Assert.Contains("Added.", await PullAsync("lab/old"));
    }

    [Fact]
    public async Task A_refusal_has_the_hubs_own_reason()
    {
        using var server = Serve();
        Environment.SetEnvironmentVariable("HF_TOKEN", "another");

        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync, "says: Your request awaits a review.");
    }

    [Fact]
    public async Task A_refusal_of_a_model_that_needs_no_account_blames_the_proxy()
    {
        using var proxy = new HttpListener { Prefixes = { address } };
        proxy.Start();

        var pulling = Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, () => PullAsync("dinov2-s"), "needs no account");
        var response = (await proxy.GetContextAsync()).Response;
        response.StatusCode = (int)HttpStatusCode.Forbidden;
        response.Close();

        await pulling;
    }

    [Fact]
    public async Task Weights_in_the_hubs_cache_are_not_downloaded()
    {
        using var server = Serve();
        PublishedModel.Timm().Save(PathOf("hub", "models--lab--tiny", "snapshots", Commit));

        Assert.Contains("name      tiny", await PullAsync());
        Assert.Empty(ranges);
    }

    [Fact]
    public void The_cache_is_searched_in_any_letter_case_and_by_the_hash_of_the_weights()
    {
        var snapshot = PublishedModel.Timm().Save(PathOf("hub", "models--LAB--Tiny", "snapshots", "newer"));
        var weights = Path.Combine(snapshot, "model.safetensors");
        File.Move(weights, PathOf("hub", "0a1b"));
        File.CreateSymbolicLink(weights, PathOf("hub", "0a1b"));

        Assert.Equal(snapshot, HuggingFaceCache.FindModel("lab/tiny", "newer"));
        Assert.Equal(snapshot, HuggingFaceCache.FindWeights("lab/tiny", "0a1b"));
        Assert.Null(HuggingFaceCache.FindWeights("lab/tiny", "ffff"));
    }

    [Theory]
    [InlineData("HF_HUB_OFFLINE", "unset HF_HUB_OFFLINE")]
    [InlineData("HF_HUB_DISABLE_IMPLICIT_TOKEN", "needs no account")]
    public async Task The_hubs_switches_keep_back_the_request_or_the_token(string variable, string remedy)
    {
        using var server = Serve();
        Environment.SetEnvironmentVariable(variable, "true");
        try
        {
            var fault = await Assert.ThrowsAsync<LamellaException>(PullAsync);
            Assert.Contains(remedy, fault.Remedy);
            Assert.Empty(ranges);
        }
        finally
        {
            Environment.SetEnvironmentVariable(variable, null);
        }
    }

    [Fact]
    public void A_token_is_not_sent_without_encryption() =>
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => new MirrorClient("http://mirror.example.org", TextWriter.Null));

    [Theory]
    [InlineData("X-Linked-Etag")]
    [InlineData("ETag")]
    public async Task Hash_and_size_come_from_the_headers_where_the_listing_has_none(string header)
    {
        using var server = Serve();
        HashHeader = header;
        IsChanged = true;
        Breaks = 1;

        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync, "ends early");
        await Assert.ThrowsCodeAsync(ErrorCodes.EncoderRefused, PullAsync, "SHA-256");

        Assert.Equal([null, "bytes=1000-"], ranges);
        Assert.Empty(Directory.GetFiles(PathOf("encoders"), "model.safetensors*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task A_busy_mirror_is_waited_for_within_limits_and_weights_without_any_hash_get_a_warning()
    {
        using var server = Serve();
        HashHeader = "X-Unknown";
        Waits.Enqueue("86400");
        Waits.Enqueue("0");
        Waits.Enqueue("Sat, 01 Jan 2000 00:00:00 GMT");

        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync, "asks to wait another 86,400 seconds");
        var said = await PullAsync();

        Assert.Equal(2, said.AsSpan().Count("is busy. Waiting 0 seconds."));
        Assert.Contains("states no hash of model.safetensors", said);
    }

    private HttpListener Serve()
    {
        var server = new HttpListener { Prefixes = { address, files } };
        server.Start();
        _ = ServeAsync(server);
        return server;
    }

    private Task<string> PullAsync() => PullAsync("lab/tiny");

    private async Task<string> PullAsync(string model)
    {
        using var output = new StringWriter();
        await EncoderVerb.Create(PathOf("encoders")).Parse(["pull", model, "--endpoint", address])
            .InvokeAsync(new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false });
        return output.ToString();
    }

    private string HashOf(string name) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(PathOf("remote", name))));

    private async Task ServeAsync(HttpListener server)
    {
        while (server.IsListening)
        {
            var context = await server.GetContextAsync();
            if (Waits.TryDequeue(out var wait))
            {
                context.Response.StatusCode = 429;
                context.Response.Headers["Retry-After"] = wait;
                context.Response.Close();
                continue;
            }

            if (context.Request.HttpMethod == "HEAD")
            {
                var name = context.Request.Url!.Segments[^1];
                context.Response.Headers[HashHeader ?? "ETag"] = $"\"{HashOf(name)}\"";
                context.Response.ContentLength64 = new FileInfo(PathOf("remote", name)).Length;
                context.Response.KeepAlive = false;
                context.Response.Close();
                continue;
            }

            var (status, body) = Answer(context.Request);
            context.Response.StatusCode = status;
            if (status == 401)
                context.Response.Headers["X-Error-Message"] = "Your request awaits a review.";
            context.Response.RedirectLocation = status == 307 ? System.Text.Encoding.UTF8.GetString(body) : null;
            context.Response.Close(body, willBlock: true);
        }
    }

    private (int Status, byte[] Body) Answer(HttpListenerRequest request)
    {
        if (request.Url!.AbsolutePath.Contains("lab/old"))
            return (307, System.Text.Encoding.UTF8.GetBytes(request.Url.AbsolutePath.Replace("lab/old", "lab/tiny") + "?moved"));
        if (request.Url.AbsoluteUri.StartsWith(files, StringComparison.Ordinal))
            return request.Headers["Authorization"] is null ? (200, File.ReadAllBytes(PathOf("remote", request.Url.Segments[^1])))
                : (400, []);
        if (request.Url.AbsolutePath == "/api/models/lab/tiny/revision/main")
        {
            return (200, JsonSerializer.SerializeToUtf8Bytes(new
            {
                sha = Commit,
                cardData = new { license = "apache-2.0" },
                siblings = new DirectoryInfo(PathOf("remote")).GetFiles().Select(file => new
                {
                    rfilename = file.Name,
                    size = HashHeader is null ? file.Length : (long?)null,
                    lfs = file.Extension == ".json" || HashHeader is not null ? null
                        : new { sha256 = HashOf(file.Name), size = file.Length },
                }),
            }));
        }

        if (request.Headers["Authorization"] != "Bearer of-the-test")
            return (401, []);
        var name = request.Url.AbsolutePath[$"/lab/tiny/resolve/{Commit}/".Length..];
        if (request.Url.Query == "?moved")
            return (307, System.Text.Encoding.UTF8.GetBytes(files + name));
        var (bytes, range) = (File.ReadAllBytes(PathOf("remote", name)), request.Headers["Range"]);
        if (name == "config.json")
            return (200, bytes);
        ranges.Add(range);
        bytes[^1] ^= IsChanged ? (byte)1 : (byte)0;
        return range is not null ? (206, bytes[int.Parse(range["bytes=".Length..^1])..]) : (200, Breaks-- > 0 ? bytes[..1000] : bytes);
    }
}
