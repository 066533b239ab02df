using System.Text.RegularExpressions;

namespace Lamella.Site.Console;

/// <summary>Words the subject of a line of the egress log for a data steward.</summary>
internal static partial class EgressWords
{
    /// <summary>Replaces a study's hash by its title, and spells out the type of a statement.</summary>
    public static string Describe(string about, IEnumerable<SiteStudy> studies) => Statement().Match(about) is { Success: true } statement
        ? $"{string.Join(' ', statement.Groups[1].Captures).ToLowerInvariant()}, signed as number {statement.Groups[2]}"
        : studies.Aggregate(about, (text, study) => text.Replace(study.Study + "/", $"“{study.Title}”, "));

    [GeneratedRegex(@"^([A-Z][a-z]+)+ (\d+)$")]
    private static partial Regex Statement();
}
