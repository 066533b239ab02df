using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.RegularExpressions;

namespace Lamella.Cli;

/// <summary>Downloads models from huggingface.co or a mirror. Only the command line has it: a site never downloads.</summary>
internal sealed partial class ModelDownloader : IDisposable
{
    private const int Megabyte = 1_000_000, MaxRedirects = 10;

    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(2);

    private readonly HttpClient client = new(new SocketsHttpHandler { AllowAutoRedirect = false });
    private readonly Uri address;

    /// <param name="endpoint">The server's address; null: that of the environment.</param>
    /// <exception cref="LamellaException">The address is invalid.</exception>
    public ModelDownloader(string? endpoint)
    {
        endpoint ??= Variable("HF_ENDPOINT") ?? "https://huggingface.co";
        address = Uri.TryCreate(endpoint.TrimEnd('/') + "/", UriKind.Absolute, out var parsed) && IsSafe(parsed) ? parsed
            : throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid address: '{endpoint}'.", "Give one that starts with https://");

    }

    /// <summary>Gets the files that an import needs, at one commit.</summary>
    /// <exception cref="LamellaException">The server refuses or does not answer, or the model has no weights.</exception>
    public Task<RemoteModel> ListAsync(string repository, string revision, CancellationToken cancellation) => GuardAsync(async () =>
    {
        if (!RepositoryName().IsMatch(repository))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid name of a model: '{repository}'.", "Write it as OWNER/NAME.");
        var page = new Uri(address, repository);
        using var answer = await GetAsync(
                new Uri(address, $"api/models/{repository}/revision/{Uri.EscapeDataString(revision)}?blobs=true"), null, cancellation);
        var listing = await Require(answer, page).Content.ReadFromJsonAsync<Listing>(cancellation);
        if (listing is not { Sha: { } commit, Siblings: { } files } || !commit.All(char.IsAsciiHexDigit))
            throw new JsonException("its answer lists no files");
        var needed = EncoderImport.ChooseFiles([.. files.Select(file => file.Rfilename).Where(name => FileName().IsMatch(name ?? ""))!]);
        return needed.Count > 0
            ? new RemoteModel(page, commit, LicenceOf(listing.CardData), [.. needed.Select(name => files.First(f => f.Rfilename == name))
                .Select(file => new RemoteFile(file.Rfilename!, file.Lfs?.Size ?? file.Size, file.Lfs?.Sha256))])
            : throw new LamellaException(ErrorCodes.FileMissing, $"{page} has neither model.safetensors nor pytorch_model.bin.",
                "Download its weights by hand, then: ./lamella encoder add FILE --license TEXT");
    }, cancellation);

    /// <summary>Downloads a file into a folder, continues a partial one, and compares it with the server's hash.</summary>
    /// <returns>Its SHA-256.</returns>
    /// <exception cref="LamellaException">The download failed; what has arrived is kept, unless it is wrong.</exception>
    public Task<string> DownloadAsync(RemoteModel model, RemoteFile file, string folder, Action<JobProgress> progress,
        CancellationToken cancellation) => GuardAsync(async () =>
    {
        var path = Path.Combine(folder, file.Name);
        if (file.Sha256 is not null && File.Exists(path) && await HashAsync(path, cancellation) == file.Sha256)
            return file.Sha256;
        DurableFile.CreateFolder(folder);
        var part = $"{path}.{model.Commit}.part";
        await using (var stream = new FileStream(part, FileMode.OpenOrCreate, FileAccess.Write))
        {
            if (stream.Length == 0 || stream.Length != file.Bytes)
                await ContinueAsync(model, file, stream, progress, cancellation);
        }

        var sha256 = await HashAsync(part, cancellation);
        if (sha256 != (file.Sha256 ?? sha256))
        {
            File.Delete(part);
            throw new LamellaException(ErrorCodes.EncoderRefused, $"The download of {file.Name} has the SHA-256 {sha256}, and "
                + $"{address.Host} states another. It was deleted.", "Repeat the command.");
        }

        File.Move(part, path, overwrite: true);
        return sha256;
    }, cancellation);

    public void Dispose() => client.Dispose();

    private static bool IsSafe(Uri uri) => uri.Scheme == Uri.UriSchemeHttps || (uri.Scheme == Uri.UriSchemeHttp && uri.IsLoopback);

    /// <summary>
    /// Follows redirects. The server itself gets the token, as for a renamed model; the servers that hold the files do not.
    /// </summary>
    private async Task<HttpResponseMessage> GetAsync(Uri uri, RangeHeaderValue? range, CancellationToken cancellation)
    {
        for (var redirects = 0; redirects <= MaxRedirects && IsSafe(uri); redirects++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, uri) { Headers = { Range = range } };
            if (Variable("HF_TOKEN") is { } token && uri.GetLeftPart(UriPartial.Authority) == address.GetLeftPart(UriPartial.Authority))
                request.Headers.TryAddWithoutValidation("Authorization", $"Bearer {token}");
            var answer = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
            if ((int)answer.StatusCode / 100 != 3 || answer.Headers.Location is not { } next)
                return answer;
            answer.Dispose();
            uri = new Uri(uri, next);
        }

        throw new HttpRequestException("it redirects in a circle, or to an address without encryption");
    }

    private async Task ContinueAsync(RemoteModel model, RemoteFile file, FileStream stream, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        using var answer = await GetAsync(new Uri($"{model.Page}/resolve/{model.Commit}/{file.Name}"),
            stream.Length > 0 && stream.Length < file.Bytes ? new RangeHeaderValue(stream.Length, null) : null, cancellation);
        stream.SetLength(Require(answer, model.Page).StatusCode == HttpStatusCode.PartialContent ? stream.Length : 0);
        stream.Position = stream.Length;
        await using var content = await answer.Content.ReadAsStreamAsync(cancellation);
        using var silent = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var block = new byte[1 << 20];
        for (silent.CancelAfter(Silence); await content.ReadAsync(block, silent.Token) is > 0 and var count; silent.CancelAfter(Silence))
        {
            await stream.WriteAsync(block.AsMemory(0, count), cancellation);
            progress(new JobProgress((int)(stream.Position / Megabyte), (int)(file.Bytes / Megabyte)));
        }

        if (stream.Length < file.Bytes)
            throw new EndOfStreamException($"{file.Name} ends early");
    }

    private async Task<T> GuardAsync<T>(Func<Task<T>> work, CancellationToken cancellation)
    {
        try
        {
            return await work();
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or JsonException or OperationCanceledException
            && !cancellation.IsCancellationRequested)
        {
            throw new LamellaException(ErrorCodes.DownloadFailed, $"The download from {address.Host} failed: {fault.Message.TrimEnd('.')}.",
                "Check the network, HTTPS_PROXY and the disk, then repeat the command; it continues where it stopped.", fault);
        }
    }

    private static HttpResponseMessage Require(HttpResponseMessage answer, Uri page) => answer.StatusCode switch
    {
        HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => throw new LamellaException(ErrorCodes.DownloadFailed,
            $"{page} is gated, private or misspelled{(Variable("HF_TOKEN") is null ? ", and HF_TOKEN is not set" : "")}.",
            "Accept its terms on that page, create a token for reading in your account, and set it: export HF_TOKEN=TOKEN"),
        HttpStatusCode.NotFound =>
            throw new LamellaException(ErrorCodes.DownloadFailed, $"{page} does not exist.", "Check the name and --revision."),
        _ => answer.EnsureSuccessStatusCode(),
    };

    private static string LicenceOf(JsonElement card) => ((string[])["license_name", "license"])
        .Select(key => card.ValueKind == JsonValueKind.Object && card.TryGetProperty(key, out var value) ? $"{value}" : "")
        .FirstOrDefault(text => text.Length is > 0 and < 200 && !text.Any(char.IsControl), "not stated in the model card");

    private static async Task<string> HashAsync(string path, CancellationToken cancellation)
    {
        await using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancellation));
    }

    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name)?.Trim() is [_, ..] value ? value : null;

    [GeneratedRegex(@"^\w[\w.-]*/\w[\w.-]*\z")]
    private static partial Regex RepositoryName();

    [GeneratedRegex(@"^\w[\w.-]*\z")]
    private static partial Regex FileName();

    private sealed record Listing(string? Sha, JsonElement CardData, Sibling[]? Siblings);

    private sealed record Sibling(string? Rfilename, long Size, Stored? Lfs);

    private sealed record Stored(string? Sha256, long Size);
}
