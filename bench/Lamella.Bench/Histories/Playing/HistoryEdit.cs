using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>The edits that a study's protocol has.</summary>
[Flags]
internal enum HistoryEdits
{
    None = 0,
    Title = 1,
    Folds = 2,
    Rounds = 4,
}

/// <summary>An edit of <c>study.yaml</c>, which replaces each match of a pattern.</summary>
internal sealed record HistoryEdit(HistoryEdits Kind, string Pattern, string Text)
{
    public static IReadOnlyList<HistoryEdit> All { get; } =
    [
        new(HistoryEdits.Title, "^title: .*", "title: \"A title of her own\""),
        new(HistoryEdits.Folds, @"\bfolds: [0-9]+", "folds: 3"),
        new(HistoryEdits.Rounds, @"\brounds: [0-9]+", "rounds: 7"),
    ];

    public static string FileOf(string study) => Path.Combine(study, "study.yaml");

    /// <returns>The shell's command for this.</returns>
    public string Apply(string study)
    {
        var file = FileOf(study);
        File.WriteAllText(file, Regex.Replace(File.ReadAllText(file), Pattern, Text, RegexOptions.Multiline));
        return $"sed -Ei 's/{Pattern}/{Text}/' {file}";
    }

    public bool IsIn(string study)
    {
        var matches = Regex.Matches(File.ReadAllText(FileOf(study)), Pattern, RegexOptions.Multiline);
        return matches.Count > 0 && matches.All(match => match.Value == Text);
    }
}
