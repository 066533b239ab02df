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

    private int Breaks { get; set; }

    private bool IsChanged { get; set; }

    [Fact]
    public async Task A_gated_download_that_breaks_is_continued_checked_and_added_with_its_licence()
    {
        PublishedModel.Timm().Save(PathOf("remote"));
        using var server = new HttpListener { Prefixes = { address } };
        server.Start();
        _ = ServeAsync(server);

        Environment.SetEnvironmentVariable("HF_TOKEN", null);
        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync, "HF_TOKEN is not set");
        Environment.SetEnvironmentVariable("HF_TOKEN", "of-the-test");
        IsChanged = true;
        await Assert.ThrowsCodeAsync(ErrorCodes.EncoderRefused, PullAsync, "SHA-256");
        (IsChanged, Breaks) = (false, 1);
        await Assert.ThrowsCodeAsync(ErrorCodes.DownloadFailed, PullAsync);
        var said = await PullAsync();

        Assert.Equal([null, null, "bytes=1000-"], ranges);
        Assert.Contains($"{HashOf("model.safetensors")}  model.safetensors", said);
        var added = Assert.Single(new EncoderRegistry(PathOf("encoders")).List());
        Assert.Equal(("tiny", "apache-2.0"), (added.Name, added.Licence));
        Assert.Empty(Directory.GetFiles(PathOf("encoders"), "model.safetensors*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task The_token_follows_the_hub_to_a_new_name_and_not_to_the_server_of_its_files()
    {
        PublishedModel.Timm().Save(PathOf("remote"));
        using var server = new HttpListener { Prefixes = { address, files } };
        server.Start();
        _ = ServeAsync(server);
        Environment.SetEnvironmentVariable("HF_TOKEN", "of-the-test");

        Assert.Contains("Added.", await PullAsync("lab/old"));
    }

    [Fact]
    public void A_token_is_not_sent_without_encryption() =>
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => new ModelDownloader("http://mirror.example.org"));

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
            var (status, body) = Answer(context.Request);
            context.Response.StatusCode = status;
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
                    size = file.Length,
                    lfs = file.Extension == ".json" ? null : new { sha256 = HashOf(file.Name), size = file.Length },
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
