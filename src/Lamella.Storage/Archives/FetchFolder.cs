namespace Lamella.Storage;

/// <summary>
/// The scratch folder between workers and the fetcher. Workers write requests into <see cref="Wanted"/>. The fetcher answers in
/// <see cref="Fetched"/>, in the order of their names, and deletes an answer with its slide when the request is gone.
/// </summary>
/// <remarks>
/// The fetcher is a third program, because the worker has no network and the site must see no patient. A request names an archive
/// of the policy, never an address. The folder is outside the store, where the worker could replace it with a link.
/// </remarks>
internal sealed class FetchFolder(string folder)
{
    /// <summary>Start of the names of all requests, answers and slides.</summary>
    public const string Prefix = "fetch-";

    private const int MaxRequestBytes = 1 << 14;

    private static int asked;

    /// <summary>Gets the time between two looks at the folder.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromMilliseconds(25);

    /// <summary>Gets how long a cached slide stays after its last use.</summary>
    public static TimeSpan MaxIdleTime { get; } = TimeSpan.FromMinutes(20);

    public string FullName => folder;

    public string Wanted => Path.Combine(folder, "wanted");

    public string Fetched => Path.Combine(folder, "fetched");

    /// <summary>Gets the scratch folder for a job's output. It is outside, where the worker cannot replace it.</summary>
    /// <param name="parent">The folder that contains it; null: that of the output.</param>
    public static string For(string output, string? parent = null)
    {
        output = Path.TrimEndingDirectorySeparator(Path.GetFullPath(output));
        var name = $".{Path.GetFileName(output)}.scratch";
        var scratch = Path.GetFullPath(Path.Combine(parent ?? Path.GetDirectoryName(output) ?? output, name));
        return !scratch.StartsWith(output + Path.DirectorySeparatorChar, StringComparison.Ordinal) ? scratch
            : throw new LamellaException(ErrorCodes.UsageWrong, "The scratch folder is inside the store.", "Choose another --scratch.");
    }

    public string RequestOf(string name) => Path.Combine(Wanted, name);

    public string AnswerOf(string name) => Path.Combine(Fetched, name + ".json");

    /// <summary>Gets the folder with the files of a request.</summary>
    public string FilesOf(string name) => Path.Combine(Fetched, name);

    /// <summary>Writes a request, and returns its name.</summary>
    public string Ask(FetchRequest request)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(request, JobFolder.Json);
        var name = Prefix + (request.Kind == FetchKind.Cache ? Convert.ToHexStringLower(SHA256.HashData(json))
            : $"{Interlocked.Increment(ref asked):D10}-{RandomNumberGenerator.GetHexString(12)}");
        Write(RequestOf(name), json);
        return name;
    }

    /// <summary>Reads the answer to a request; null until it is there.</summary>
    public FetchAnswer? FindAnswer(string name) =>
        File.Exists(AnswerOf(name)) ? JsonFile.Read<FetchAnswer>(AnswerOf(name), JobFolder.Json) : null;

    /// <exception cref="LamellaException">The fetcher has ended.</exception>
    public FetchAnswer WaitFor(string name, CancellationToken cancellation)
    {
        while (File.Exists(RequestOf(name)))
        {
            if (FindAnswer(name) is { } answer)
                return answer;
            cancellation.WaitHandle.WaitOne(Interval);
            cancellation.ThrowIfCancellationRequested();
        }

        throw new LamellaException(ErrorCodes.ArchiveFailed, "Fetching from the archive was interrupted.", "Try again.");
    }

    /// <summary>Deletes a request, so that the fetcher deletes its files.</summary>
    public void Release(string name)
    {
        if (Directory.Exists(Wanted))
            File.Delete(RequestOf(name));
    }

    /// <summary>Lists the names of the requests in order.</summary>
    public List<string> List() => [.. Directory.GetFiles(Wanted, Prefix + "*").Select(file => Path.GetFileName(file))
        .Where(name => !Path.HasExtension(name)).Order(StringComparer.Ordinal)];

    /// <summary>Reads a request; null if it is gone or invalid.</summary>
    public FetchRequest? FindRequest(string name)
    {
        try
        {
            using var file = JobFolder.OpenRegularFile(RequestOf(name));
            return file is { Length: <= MaxRequestBytes }
                && JsonSerializer.Deserialize<FetchRequest>(file, JobFolder.Json) is { Slide: { Archive: not null, Id: not null } } request
                ? request : null;
        }
        catch (Exception fault) when (fault is JsonException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public void Answer(string name, FetchAnswer answer) =>
        Write(AnswerOf(name), JsonSerializer.SerializeToUtf8Bytes(answer, JobFolder.Json));

    /// <summary>Writes a file as a whole. It needs no flush, because each fetcher starts with an empty folder.</summary>
    private static void Write(string path, byte[] content) => Disk.RunGuarded(path, () =>
    {
        var temporary = $"{path}.{RandomNumberGenerator.GetHexString(12)}";
        File.WriteAllBytes(temporary, content);
        File.Move(temporary, path, overwrite: true);
    });
}
