namespace Lamella.Site;

/// <summary>Resolves the links of a path.</summary>
internal static class RealPath
{
    /// <summary>The kernel's limit for links that lead to links.</summary>
    public const int MaxHops = 40;

    /// <summary>Gets a path without links. Parts that are missing, unreadable or lead in a circle stay as they are.</summary>
    /// <param name="path">A full path.</param>
    public static string Of(string path)
    {
        var hops = 0;
        return Resolve("", path);

        string Resolve(string real, string rest)
        {
            var root = Path.GetPathRoot(rest) ?? "";
            real = root.Length > 0 ? root : real;
            foreach (var part in rest[root.Length..].Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries))
            {
                var next = Path.GetFullPath(Path.Combine(real, part));
                real = Path.Exists(next) && new FileInfo(next).LinkTarget is { } target && hops++ < MaxHops ? Resolve(real, target) : next;
            }

            return real;
        }
    }
}
