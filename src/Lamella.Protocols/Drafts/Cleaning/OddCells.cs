using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Finds the few cells that would change a column's type or the task, and numbers that stand for unknown values.</summary>
internal static partial class OddCells
{
    /// <summary>In a shorter column, nothing is rare.</summary>
    private const int MinCells = 20;

    /// <summary>Up to one in so many cells of a measurement may be words.</summary>
    private const int MeasuredPerWord = 10;

    /// <summary>So many different phrases may stand for "not measured" in any number of cells.</summary>
    private const int MaxPhrases = 3;

    /// <summary>A spreadsheet takes only small numbers, such as 2.5, for a day and a month.</summary>
    private const int MaxMistakenForDate = 100;

    /// <summary>Gets the odd cells, and what each is read as: 0, or nothing for a missing value.</summary>
    public static Dictionary<string, string> Find(DraftColumn column, bool isOutcome)
    {
        var missing = DraftGuess.Missing(column);
        var counts = column.Cells.Where(cell => cell.Length > 0 && !missing.Contains(cell)).CountBy(cell => cell).ToDictionary();
        var total = counts.Values.Sum();
        if (total < MinCells)
            return [];
        var values = counts.Keys.ToDictionary(cell => cell, cell => NumberCell.IsLimit(cell) ? double.NaN : NumberCell.Parse(cell, '.'));
        var numbers = counts.Keys.Where(cell => !double.IsNaN(values[cell])).OrderBy(cell => values[cell]).ToList();
        var words = counts.Keys.Except(numbers).ToList();
        var odd = new HashSet<string>();
        var isMeasured = numbers.Count > DraftGuess.MaxNumericCodes && !numbers.Exists(DraftGuess.HasLeadingZero);
        if (MeasuredPerWord * words.Sum(word => counts[word]) <= total || (isMeasured
            && words.DistinctBy(CodeNormaliser.KeyOf).Count() <= MaxPhrases && !words.Exists(word => word.Any(char.IsDigit))))
        {
            odd.UnionWith(TakePlaceholders(numbers, values));
            var large = numbers.FindAll(cell => values[cell] >= MaxMistakenForDate);
            if (large.TrueForAll(cell => !double.IsNaN(DateCell.Parse(cell, ""))) && MeasuredPerWord * large.Sum(c => counts[c]) <= total)
                odd.UnionWith(large);

            // Beside the codes 0 to 3, forms use 9 for "unknown".
            if (numbers is [_, _, .., "9"] && numbers[..^1].TrueForAll(cell => cell is "0" or "1" or "2" or "3"))
                odd.Add("9");
            numbers.RemoveAll(odd.Contains);
            var repeated = numbers.FindAll(cell => counts[cell] > 1);
            var isCode = repeated.Count is > 1 and <= DraftGuess.MaxNumericCodes && numbers.Count - repeated.Count <= 1
                && repeated.TrueForAll(cell => double.IsInteger(values[cell]));

            // Beside the codes 1, 2 and 3, a frequent "4a" is one more, and a single 2.5 or 33 is a slip.
            odd.UnionWith(isCode ? words.Where(word => counts[word] == 1) : words);
            odd.UnionWith(numbers.Except(repeated).Where(cell => isCode && (!double.IsInteger(values[cell])
                || values[cell] - values[repeated[^1]] > 2 * (values[repeated[^1]] - values[repeated[0]] + 1))));
        }

        var classes = counts.Where(c => !odd.Contains(c.Key)).GroupBy(c => CodeNormaliser.KeyOf(c.Key)).ToList();
        var single = classes.FindAll(spellings => spellings.Sum(c => c.Value) == 1);
        if (isOutcome && classes.Count - single.Count is > 1 and <= DraftGuess.MaxNumericCodes && MinCells * single.Count <= total)
            odd.UnionWith(single.Select(spellings => spellings.First().Key));
        return odd.ToDictionary(cell => cell, cell => isMeasured && Nothing().IsMatch(CodeNormaliser.KeyOf(cell)) ? "0" : "");
    }

    /// <summary>Removes numbers such as 999 from both ends of sorted cells.</summary>
    private static List<string> TakePlaceholders(List<string> sorted, Dictionary<string, double> values)
    {
        var taken = new List<string>();

        // Several of them, such as 998 and 999, hide each other.
        foreach (var count in new[] { 3, 2, 1 })
        {
            foreach (var isLow in new[] { true, false }.Where(_ => sorted.Count > count + 1))
            {
                var (ends, others) = isLow ? (sorted[..count], sorted[count..]) : (sorted[^count..], sorted[..^count]);
                if (!ends.TrueForAll(cell => MissingValue.IsUsualNumber(values[cell], values[others[0]], values[others[^1]])))
                    continue;
                taken.AddRange(ends);
                sorted.RemoveAll(ends.Contains);
            }
        }

        return taken;
    }

    [GeneratedRegex(@"^(none|nil|neg(ative?)?|absent|keine|not detect(ed|able)|undetectable)\z")]
    private static partial Regex Nothing();
}
