namespace Lamella.Site;

/// <summary>
/// Keeps the tables that stewards upload, because the data folder is only read. None is ever replaced, since an approval rests on its
/// table. They lie among the stores, which the viewer's workers may read too.
/// </summary>
internal sealed class UploadedTables(SiteFolder site)
{
    public const int MaxBytes = 20_000_000;

    private readonly Lock adding = new();

    public static ImmutableArray<string> Endings { get; } = [".csv", ".tsv", ".txt", ".xlsx", ".xls"];

    public string Folder { get; } = Path.GetFullPath(Path.Combine(site.Stores, ".tables"));

    /// <summary>Gets the path of an uploaded table; null for any other name.</summary>
    public string? Find(string name) => File.Exists(Path.Combine(Folder, name)) ? Path.Combine(Folder, name) : null;

    /// <returns>The table's name among the choices. It has the day, and not the file's own name, which logs would repeat.</returns>
    /// <exception cref="LamellaException">The file is empty, or is no table.</exception>
    public string Add(TableFileRequest file, DateTimeOffset now)
    {
        var ending = file.Ending.ToLowerInvariant();
        if (!Endings.Contains(ending) || file.Content.Length == 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "The file is empty, or is no table.", "Choose a CSV or Excel file.");

        lock (adding)
        {
            var names = Enumerable.Range(1, int.MaxValue).Select(number => $"uploaded-{now:yyyy-MM-dd}-{number}{ending}");
            var name = names.First(candidate => Find(candidate) is null);
            DurableFile.Replace(Path.Combine(Folder, name), stream => stream.Write(file.Content));
            return name;
        }
    }
}

/// <param name="Ending">The ending of the file's name, with its point.</param>
internal sealed record TableFileRequest(string Ending, byte[] Content);
