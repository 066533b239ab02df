using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>
/// Finds the codes of one column that mean the same. A letter, a sign or a numeral has a meaning only where the other codes leave no
/// doubt, because merging two different codes does more harm than keeping two spellings.
/// </summary>
internal sealed partial class CodeMeanings
{
    /// <summary>A shorter beginning of a word is no abbreviation.</summary>
    private const int MinAbbreviation = 3;

    private static readonly string[] RomanSteps = ["0", "i", "ii", "iii", "iv", "v"];

    /// <summary>The meaning of each code, by its key. An unknown word means itself.</summary>
    private readonly Dictionary<string, string> meanings = [];

    /// <summary>The keys whose meaning is known.</summary>
    private readonly HashSet<string> known = [];

    /// <param name="cells">The different cells of a column, without the missing ones.</param>
    /// <param name="isOneYes">Whether 1 beside yes and no means yes.</param>
    public CodeMeanings(IReadOnlyList<string> cells, bool isOneYes)
    {
        foreach (var key in cells.Select(CodeNormaliser.KeyOf))
        {
            meanings[key] = Join(key);
            if (CodeWords.MeaningOf(meanings[key].TrimEnd('.')) is { } meaning)
                Set(key, meaning);
        }

        foreach (var cell in cells)
            ReadAbbreviation(cell);
        ReadSigns();
        ReadSteps();
        ReadLetters();
        MergeAnswers(isOneYes);
    }

    /// <summary>Gets a text that is the same for all spellings of a cell's code.</summary>
    public string Of(string cell) => meanings[CodeNormaliser.KeyOf(cell)];

    /// <summary>Removes what stands between the words of a code. Beside a plus or a final minus, a hyphen may be a sign.</summary>
    private static string Join(string key) => key.Contains('+') || key.EndsWith('-') ? key : Separator().Replace(key, "");

    private static bool IsLetter(string key) => key is [>= 'a' and <= 'z'];

    private void Set(string key, string meaning)
    {
        meanings[key] = meaning;
        known.Add(key);
    }

    /// <summary>Lists the longer codes that begin with a text.</summary>
    private List<string> ListCompletions(string start) =>
        [.. meanings.Keys.Where(key => key.Length > start.Length && key.StartsWith(start, StringComparison.Ordinal))];

    /// <summary>Reads the beginning of one word as that word, if it is a known word or a full stop marks the abbreviation.</summary>
    private void ReadAbbreviation(string cell)
    {
        var key = CodeNormaliser.KeyOf(cell);
        if (known.Contains(key) || key.Length < MinAbbreviation || !key.All(char.IsLetter) || RomanSteps.Contains(key))
            return;

        var completions = ListCompletions(key);
        if (completions.DistinctBy(word => meanings[word]).Count() != 1)
            return;

        var isMarked = cell.EndsWith('.') && completions[0].All(char.IsLetter);
        if (known.Contains(completions[0]))
            Set(key, meanings[completions[0]]);
        else if (isMarked)
            meanings[key] = meanings[completions[0]];
    }

    private void ReadSigns()
    {
        // Beside ++ or 2+, a plus is one step of a score, and "positive" may be any of them.
        var isScore = meanings.Keys.Any(key => HigherScore().IsMatch(key));
        foreach (var key in meanings.Keys.ToList())
        {
            if (key is "-" or "(-)" or "-ve")
                Set(key, CodeWords.Negative);
            if (key is "+" or "(+)" or "+ve" && !isScore)
                Set(key, CodeWords.Positive);
        }
    }

    /// <summary>Reads 2, II, G2 and "grade 2" as one step, if all codes with a digit are steps of one scale.</summary>
    private void ReadSteps()
    {
        var steps = meanings.Keys.Select(key => Step().Match(key)).Where(step => step.Success).ToList();
        var others = meanings.Keys.Except(steps.Select(step => step.Value));
        if (others.Any(key => IsLetter(key) || double.IsFinite(NumberCell.Parse(key, '.'))))
            return;
        if (steps.Exists(step => step.Groups["grade"].Success) && steps.Exists(step => step.Groups["stage"].Success))
            return;

        foreach (var step in steps)
        {
            var written = step.Groups["step"].Value;
            var roman = Array.IndexOf(RomanSteps, written);
            meanings[step.Value] = roman < 0 ? written : $"{roman}";
        }
    }

    /// <summary>Reads single letters, if each of them is clear. Otherwise they may be a scale of their own, such as A to F.</summary>
    private void ReadLetters()
    {
        var letters = meanings.Keys.Where(IsLetter).ToDictionary(letter => letter, FindMeaningOfLetter);
        if (letters.ContainsValue(null))
            return;

        foreach (var (letter, meaning) in letters)
            Set(letter, meaning!);
    }

    /// <returns>Null if the letter is unknown or ambiguous.</returns>
    private string? FindMeaningOfLetter(string letter)
    {
        var words = ListCompletions(letter);
        if (words.Count > 0)
        {
            var isClear = words.TrueForAll(known.Contains) && words.DistinctBy(word => meanings[word]).Count() == 1;
            return isClear ? meanings[words[0]] : null;
        }

        // M stays as it is, because it means a man in English and a woman in Spanish.
        var isSex = meanings.ContainsKey("m") || meanings.ContainsValue(CodeWords.Female);
        return letter switch
        {
            "y" or "j" => CodeWords.Yes,
            "n" => CodeWords.No,
            "f" or "w" when isSex => CodeWords.Female,
            "m" => letter,
            _ => null,
        };
    }

    /// <summary>Merges yes and no with positive and negative, or with 1 and 0, in a column that answers only one question.</summary>
    private void MergeAnswers(bool isOneYes)
    {
        var present = meanings.Values.ToHashSet();
        var pairs = CodeWords.Answers.Where(pair => present.Contains(pair.Yes) || present.Contains(pair.No)).ToList();
        if (pairs.Count == 0)
            return;

        // A "no" beside positive and negative may say that there was no test.
        var complete = pairs.FindAll(pair => present.Contains(pair.Yes) && present.Contains(pair.No));
        var same = pairs.Count == 1 ? pairs : complete;
        var hasOtherNumerals = present.Any(meaning => meaning is not ("0" or "1") && meaning.Any(char.IsDigit));
        var areBothNumerals = present.Contains("0") && present.Contains("1");
        if (isOneYes && !hasOtherNumerals && (areBothNumerals || complete.Count > 0))
            same.Add(("1", "0"));

        foreach (var (key, meaning) in meanings.ToList())
        {
            if (same.Exists(pair => pair.Yes == meaning))
                meanings[key] = same[0].Yes;
            if (same.Exists(pair => pair.No == meaning))
                meanings[key] = same[0].No;
        }
    }

    // After a word, or between a letter and a digit. The ranges I-II and 1-2 are not III and 12.
    [GeneratedRegex(@"(?<=\p{L}{3})(?<!\b[ivx]+)[ _-](?=\p{L})|(?<=\p{L})[ _](?=[0-9])")]
    private static partial Regex Separator();

    [GeneratedRegex(@"\+\+|[0-9] ?\+")]
    private static partial Regex HigherScore();

    [GeneratedRegex(@"^((?<grade>g|grade?|grado|grau)|(?<stage>stage|stadium|stade|estadio|stadio))? ?(?<step>[0-5]|i{1,3}|iv|v)\z")]
    private static partial Regex Step();
}
