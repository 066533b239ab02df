namespace Lamella.Cli;

/// <summary>Finds the files that a folder's record names, after the folder was moved or copied.</summary>
/// <param name="From">Where the record was saved; null if that is unknown.</param>
internal sealed record FolderMove(string? From, string To)
{
    /// <summary>A file has gone along if it lies beside the folder as before. Otherwise it has stayed.</summary>
    public string Follow(string path)
    {
        if (From is null || From == To || !Path.IsPathFullyQualified(path))
            return path;

        var moved = Path.GetFullPath(Path.GetRelativePath(From, path), To);
        return Path.Exists(moved) ? moved : path;
    }

    /// <summary>Gets the change of paths by which files that are gone from their places have the new ones that a command names.</summary>
    public static Func<string, string> Replace(params (string? Before, string? Now)[] places)
    {
        var moved = places.Where(place => place is { Before: not null, Now: not null } && !Path.Exists(place.Before)).ToList();
        return path => moved.Find(place => place.Before == path).Now ?? path;
    }
}
