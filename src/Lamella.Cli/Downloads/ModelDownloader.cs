using System.Net;
using System.Text.RegularExpressions;

namespace Lamella.Cli;

/// <summary>Downloads models from huggingface.co or a mirror. Only the command line has it: a site never downloads.</summary>
internal sealed partial class ModelDownloader(MirrorClient mirror)
{
    private const int Megabyte = 1_000_000;

    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(2);

    /// <summary>Gets the files that an import needs, at one commit.</summary>
    /// <exception cref="LamellaException">The server refuses or does not answer, or the model has no weights.</exception>
    public Task<RemoteModel> ListAsync(string repository, string revision, CancellationToken cancellation) => GuardAsync(async () =>
    {
        if (!RepositoryName().IsMatch(repository))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid name of a model: '{repository}'.", "Write it as OWNER/NAME.");
        var page = new Uri(mirror.Address, repository);
        var query = new Uri(mirror.Address, $"api/models/{repository}/revision/{Uri.EscapeDataString(revision)}?blobs=true");
        using var answer = await mirror.GetAsync(query, page, offset: 0, cancellation);
        var listing = await answer.Content.ReadFromJsonAsync<Listing>(cancellation);
        if (listing is not { Sha: { } commit, Siblings: { } files } || !commit.All(char.IsAsciiHexDigit))
            throw new JsonException("its answer lists no files");
        var needed = EncoderImport.ChooseFiles([.. files.Select(file => file.Rfilename).Where(name => FileName().IsMatch(name ?? ""))!]);
        if (needed.Count == 0)
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"{page} has neither model.safetensors nor pytorch_model.bin.",
                "Download its weights by hand, then: ./lamella encoder add FILE --license TEXT");
        }

        var model = new RemoteModel(page, commit, LicenceOf(listing.CardData), []);
        var described = new List<RemoteFile>();
        foreach (var name in needed)
            described.Add(await DescribeAsync(model, files.First(file => file.Rfilename == name), cancellation));
        return model with { Files = [.. described] };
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
                + $"{mirror.Address.Host} states another. It was deleted.", "Repeat the command.");
        }

        File.Move(part, path, overwrite: true);
        return sha256;
    }, cancellation);

    private static Uri GetAddress(RemoteModel model, RemoteFile file) => new($"{model.Page}/resolve/{model.Commit}/{file.Name}");

    private async Task<RemoteFile> DescribeAsync(RemoteModel model, Sibling listed, CancellationToken cancellation)
    {
        var file = new RemoteFile(listed.Rfilename!, listed.Lfs?.Size ?? listed.Size ?? 0, listed.Lfs?.Sha256);
        if (file is { Bytes: > 0, Sha256: not null })
            return file;
        using var head = await mirror.HeadAsync(GetAddress(model, file), cancellation);
        return file.Complete(head);
    }

    private async Task ContinueAsync(RemoteModel model, RemoteFile file, FileStream stream, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var offset = stream.Length < file.Bytes ? stream.Length : 0;
        using var answer = await mirror.GetAsync(GetAddress(model, file), model.Page, offset, cancellation);
        stream.SetLength(answer.StatusCode == HttpStatusCode.PartialContent ? offset : 0);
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
            throw new LamellaException(ErrorCodes.DownloadFailed,
                $"The download from {mirror.Address.Host} failed: {fault.Message.TrimEnd('.')}.",
                "Check the network, HTTPS_PROXY and the disk, then repeat the command; it continues where it stopped. "
                + MirrorClient.Detour, fault);
        }
    }

    private static string LicenceOf(JsonElement card) => ((string[])["license_name", "license"])
        .Select(key => card.ValueKind == JsonValueKind.Object && card.TryGetProperty(key, out var value) ? $"{value}" : "")
        .FirstOrDefault(text => text.Length is > 0 and < 200 && !text.Any(char.IsControl), "not stated in the model card");

    private static async Task<string> HashAsync(string path, CancellationToken cancellation)
    {
        await using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancellation));
    }

    [GeneratedRegex(@"^\w[\w.-]*/\w[\w.-]*\z")]
    private static partial Regex RepositoryName();

    [GeneratedRegex(@"^\w[\w.-]*\z")]
    private static partial Regex FileName();

    private sealed record Listing(string? Sha, JsonElement CardData, Sibling[]? Siblings);

    private sealed record Sibling(string? Rfilename, long? Size, Stored? Lfs);

    private sealed record Stored(string? Sha256, long Size);
}
