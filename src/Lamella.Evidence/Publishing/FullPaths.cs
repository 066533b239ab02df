using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>Keeps full paths out of reports, because they name accounts, servers and projects.</summary>
internal static partial class FullPaths
{
    /// <summary>Replaces each full path in a command. One below the working folder becomes relative, so the command still works.</summary>
    /// <param name="workingFolder">Where the command was typed; null if that is unknown.</param>
    public static string RemoveFromCommand(string command, string? workingFolder) => CommandWord().Replace(command, word =>
    {
        var unquoted = word.Value.Replace("'\\''", "\0").Trim('\'', '"').Replace('\0', '\'');
        var found = PathArgument().Match(unquoted);
        if (!found.Success)
            return word.Value;

        var path = found.Groups["path"].Value;
        if (word.Index == 0)
            return GetName(path);
        var key = found.Groups["key"].Value;
        var option = key.Length > 0 ? key : command[..word.Index].TrimEnd().Split(' ')[^1];
        return ShellWord.Quote(key + (FindRelative(path, workingFolder) ?? GetStandIn(path, option)));
    });

    /// <summary>Leaves only the name of each file in a note about the data.</summary>
    public static string RemoveFromNote(string note) => FoldersOfFile().Replace(note, "");

    private static string? FindRelative(string path, string? workingFolder)
    {
        // Seen from the root, a relative path has all the names of the full one.
        if (workingFolder is null || Path.GetDirectoryName(workingFolder) is null || !Path.IsPathRooted(path))
            return null;
        var relative = Path.GetRelativePath(workingFolder, path);
        return Path.IsPathRooted(relative) || relative.StartsWith("..", StringComparison.Ordinal) ? null : relative;
    }

    /// <summary>A protocol or a policy keeps its name. A folder's name can be that of a person, so its option stands for it.</summary>
    private static string GetStandIn(string path, string option)
    {
        if (Path.GetExtension(path) is ".yaml" or ".yml" or ".json" or ".txt")
            return GetName(path);
        return option.StartsWith("--", StringComparison.Ordinal) ? option.Trim('-', '=').ToUpperInvariant() : "PATH";
    }

    private static string GetName(string path) => path.Split('/', '\\')[^1];

    [GeneratedRegex("""(?:'[^']*'|"[^"]*"|\\'|[^\s'"])+""")]
    private static partial Regex CommandWord();

    [GeneratedRegex(@"^(?<key>[\w.\[\]-]+=)?(?<path>(/|\\\\|[A-Za-z]:[\\/]).*)$")]
    private static partial Regex PathArgument();

    [GeneratedRegex(@"(?<=^|[\s'(])(/(?=\S)|\\\\|[A-Za-z]:[\\/]).*?[\\/](?=[^\\/]+\.[A-Za-z]\w{1,7}($|[\s,.:;')]))")]
    private static partial Regex FoldersOfFile();
}
