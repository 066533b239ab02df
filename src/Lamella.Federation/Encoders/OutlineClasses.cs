using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>The classes of outlines that an extraction names. Their case and order do not matter.</summary>
internal static class OutlineClasses
{
    public const int MaxCount = 16;

    /// <summary>Commas separate classes in forms and in a contract's hash. QuPath puts colons between a class and its parents.</summary>
    public const string Pattern = @"^[^\s,:\x00-\x1f\x7f-\x9f][^,\x00-\x1f\x7f-\x9f]{0,63}$";

    public const string Rule = "1 to 64 characters without a comma";

    /// <summary>Writes classes as a contract's hash covers them.</summary>
    public static string Join(IEnumerable<string> classes) =>
        string.Join(',', classes.Select(KeyOf).Distinct().Order(StringComparer.Ordinal));

    /// <summary>Gets what is wrong with the classes to read and to ignore; null if they are valid.</summary>
    public static string? FindFault(IReadOnlyList<string>? read, IReadOnlyList<string>? ignored)
    {
        if (read is { Count: 0 or > MaxCount } || ignored is { Count: 0 or > MaxCount })
            return $"a list of outlines needs 1 to {MaxCount} classes";

        read ??= [];
        ignored ??= [];
        if (!read.Concat(ignored).All(name => name is not null && Regex.IsMatch(name, Pattern)))
            return $"a class of outlines needs {Rule}";

        var both = read.IntersectBy(ignored.Select(KeyOf), KeyOf).FirstOrDefault();
        return both is null ? null : $"the class '{both}' is both read and ignored";
    }

    private static string KeyOf(string name) => string.Join(':', name.Split(':', StringSplitOptions.TrimEntries)).ToUpperInvariant();
}
