using System.Net;
using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>A pilot with the real weights of DINOv2-S, from a server on loopback that answers as huggingface.co does.</summary>
[Trait("Tier", "long")]
public sealed class NamedEncoderPilotTests : FolderTests
{
    private const string Weights = "model.safetensors";

    private static readonly NamedEncoder Model = EncoderCatalogue.Find("DINOv2-S")!;

    private readonly string address = $"http://127.0.0.1:{Ports.FindFree()}/";
    private readonly TaskCompletionSource stalled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<long> offsets = [];

    private static string Published => SharedData.RequireFolder("dinov2-small", Weights, "config.json", "preprocessor_config.json");

    [Fact(Explicit = true)]
    public async Task One_command_survives_an_interrupted_download_and_goes_on_from_its_first_look()
    {
        using var server = Serve();
        Paint();
        using (var interrupted = StartPilot("--budget", "quick"))
        {
            await stalled.Task.WaitAsync(LamellaProcess.Longest);
            await interrupted.RunUntilAsync(() => ListParts().Any(part => part.Length > 0));
            Assert.Equal(2, await interrupted.EndAsync());
        }

        var first = await RunPilotAsync("--budget", "quick");
        var ofFirstLook = await File.ReadAllTextAsync(PathOf("pilot", "results", "report.html"));
        var second = await RunPilotAsync("--budget", "overnight");

        Assert.True(offsets is [0, > 0], string.Join(' ', offsets));
        Assert.Empty(Directory.GetFiles(PathOf("home"), $"{Weights}*", SearchOption.AllDirectories));
        Assert.True(Regex.IsMatch(first, "(?s)Encoder: DINOv2-S .* up to 128 tiles.*This is a first look"), first);
        Assert.Contains("may miss small lesions", ofFirstLook);
        Assert.Contains("up to 1,000 tiles", second);
        Assert.DoesNotMatch("First look|One of several", await File.ReadAllTextAsync(PathOf("pilot", "results", "report.html")));
    }

    [Fact]
    public async Task With_a_filled_cache_it_needs_no_server()
    {
        var snapshot = Directory.CreateDirectory(PathOf("hub", "models--facebook--dinov2-small", "snapshots", Model.Revision!));
        foreach (var file in new DirectoryInfo(Published).GetFiles())
            File.CreateSymbolicLink(Path.Combine(snapshot.FullName, file.Name), file.FullName);

        using var pull = LamellaProcess.StartAs(ListVariables(), ["encoder", "pull", Model.Name, "--precision", "float32"]);
        var (exit, output, errors) = await pull.WaitAsync();

        Assert.True(exit == 0, errors);
        Assert.Contains("the published file of DINOv2-S", output);
    }

    private static string Hash(FileInfo file) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file.FullName)));

    private IEnumerable<FileInfo> ListParts() =>
        new DirectoryInfo(PathOf("home")).EnumerateFiles($"{Weights}*.part", SearchOption.AllDirectories);

    private string[] ListVariables() =>
    [
        "env", $"LAMELLA_HOME={PathOf("home")}", $"HF_HOME={Folder}", $"HF_HUB_CACHE={PathOf("hub")}", $"HF_ENDPOINT={address}",
        "HF_TOKEN=",
    ];

    private void Paint() => PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("data"), Slides = 24, Width = 1024 });

    private LamellaProcess StartPilot(params string[] options) => LamellaProcess.StartAs(ListVariables(),
    [
        "pilot", PathOf("data", "slides"), PathOf("data", "slides.csv"), "--outcome", "label", "--encoder", "dinov2-s",
        "--out", PathOf("pilot"), LamellaCommand.Unconfined, .. options,
    ]);

    private async Task<string> RunPilotAsync(params string[] options)
    {
        using var pilot = StartPilot(options);
        var (exit, output, errors) = await pilot.WaitAsync();
        Assert.True(exit == 0, output + errors);
        return output;
    }

    private HttpListener Serve()
    {
        var files = new DirectoryInfo(Published).GetFiles();
        var server = new HttpListener { Prefixes = { address } };
        server.Start();
        _ = Task.Run(async () =>
        {
            while (server.IsListening)
                await AnswerAsync(await server.GetContextAsync(), files);
        });
        return server;
    }

    private async Task AnswerAsync(HttpListenerContext call, FileInfo[] files)
    {
        var url = call.Request.Url!;
        if (url.AbsolutePath.StartsWith("/api/", StringComparison.Ordinal))
        {
            var siblings = files.Select(file =>
                new { rfilename = file.Name, lfs = new { sha256 = Hash(file), size = file.Length } });
            call.Response.Close(JsonSerializer.SerializeToUtf8Bytes(new { sha = Model.Revision, siblings }), willBlock: true);
            return;
        }

        var content = await File.ReadAllBytesAsync(files.Single(file => file.Name == url.Segments[^1]).FullName);
        var offset = call.Request.Headers["Range"] is { } range ? int.Parse(range["bytes=".Length..^1]) : 0;
        if (url.Segments[^1] == Weights)
            offsets.Add(offset);

        // The first download of the weights never ends.
        if (offsets.Count == 1 && url.Segments[^1] == Weights)
        {
            call.Response.ContentLength64 = content.Length;
            await call.Response.OutputStream.WriteAsync(content.AsMemory(0, content.Length / 4));
            stalled.SetResult();
            return;
        }

        call.Response.StatusCode = (int)(offset > 0 ? HttpStatusCode.PartialContent : HttpStatusCode.OK);
        call.Response.Close(content[offset..], willBlock: true);
    }
}
