using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>The warning that a study is one of several in its project.</summary>
internal static partial class TriedStudies
{
    public static ReportWarning Warn(int tried) =>
        new(WarningKind.Origin, $"{Count(tried)} The best of several flatters, so report all of them.", "One of several.");

    /// <summary>Corrects the number in the written reports of a study that has the warning.</summary>
    public static void Restate(string results, int tried)
    {
        var byModel = Path.Combine(results, StudyFiles.ByModelName);
        var folders = Directory.Exists(byModel) ? Directory.GetDirectories(byModel).Append(results) : [results];
        foreach (var file in folders.SelectMany(Directory.GetFiles).Where(file => Path.GetExtension(file) is ".html" or ".json" or ".md"))
        {
            var text = File.ReadAllText(file);
            if (Counted().IsMatch(text))
                DurableFile.ReplaceText(file, Counted().Replace(text, Count(tried)));
        }
    }

    private static string Count(int tried) => $"This project has tried {tried} studies.";

    [GeneratedRegex(@"This project has tried \d+ studies\.")]
    private static partial Regex Counted();
}
