using System.Text.RegularExpressions;
using static Lamella.Pathology.TableHeader;

namespace Lamella.Pathology;

/// <summary>Finds the totals and footnotes below a table.</summary>
internal static partial class ClosingRows
{
    /// <summary>Rows from the end in which totals are looked for.</summary>
    private const int MaxTotals = 20;

    private const int MaxDecimals = 6;

    /// <summary>Finds them. Below a total, every row with a word in place of an id is a further statistic.</summary>
    public static List<TableRow> Find(List<TableRow> rows, int width)
    {
        var start = rows.Count;
        for (var i = rows.Count - 1; i >= 0; i--)
        {
            var (column, label) = rows[i].Cells.Index().First(c => c.Item.Length > 0);
            if (rows.Count(r => At(r, column) == label) > 1)
                break;
            if (Total().IsMatch(label) || (IsFootnote(rows[i], label, width) && start == i + 1))
                start = i;
            else if (rows.Count - i > MaxTotals || label.Any(char.IsDigit) || 2 * rows.Count(r => At(r, column).Any(char.IsDigit)) <= i)
                break;
            else if (Summarises(rows[i], rows[..i]))
                start = i;
        }

        return rows[start..];
    }

    /// <summary>Gets whether a row is a total or a footnote by its own cells, wherever it stands.</summary>
    public static bool IsLabelled(TableRow row, string label, int width) => Total().IsMatch(label) || IsFootnote(row, label, width);

    private static bool IsFootnote(TableRow row, string label, int width) =>
        Filled(row) == 1 && width > 2 && label.Count(c => c == ' ') > 1;

    /// <summary>Gets whether most numbers of a row, and at least two, are the rounded sum or mean of their column.</summary>
    private static bool Summarises(TableRow row, List<TableRow> above)
    {
        var numbers = row.Cells.Index().Where(c => !double.IsNaN(NumberCell.Parse(c.Item, '.'))).ToList();
        var fitting = numbers.Count(c => ".,".Any(mark =>
        {
            var values = above.Select(r => NumberCell.Parse(At(r, c.Index), mark)).Where(double.IsFinite).ToList();
            var shown = NumberCell.Parse(c.Item, mark);
            return values.Count > 1 && (IsRounded(shown, values.Sum()) || IsRounded(shown, values.Average()));
        }));
        return fitting > 1 && 2 * fitting > numbers.Count;
    }

    private static bool IsRounded(double shown, double exact) => Enumerable.Range(0, MaxDecimals + 1)
        .Any(decimals => Math.Round(exact, decimals, MidpointRounding.AwayFromZero) == Math.Round(shown, MaxDecimals));

    // Also in German, French, Spanish, Portuguese, Italian, Dutch, Japanese, Chinese and Korean.
    [GeneratedRegex(@"^((grand )?totals?|totale|totaal|sum|summe|somme|suma|somm?a|gesamt(ergebnis)?|mean|average|mittelwert|moyenne"
        + @"|m[e\u00e9]dia|promedio|gemiddelde|m[e\u00e9]dian[ae]?|sd|[e\u00e9]cart[ -]type|min|max|count|anzahl"
        + @"|[\u5408\u7dcf\u603b][\u8a08\u8ba1]|\u5e73\u5747[\u5024\u503c]?|\ud569\uacc4|\ud3c9\uade0)"
        + @" ?:?( ?\(.*\))?\z|^n ?= ?[0-9]+\z", RegexOptions.IgnoreCase)]
    private static partial Regex Total();
}
