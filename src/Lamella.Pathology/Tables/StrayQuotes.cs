using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Finds quotation marks that quote nothing, such as ditto and inch marks. Two of them would make one cell of many rows.</summary>
internal static partial class StrayQuotes
{
    /// <summary>A quotation mark that has no meaning in delimited text.</summary>
    private const char Plain = '\u201d';

    /// <summary>Makes the marks around whole rows into plain letters.</summary>
    /// <param name="pairs">Receives the lines of each pair of marks.</param>
    public static string Replace(string text, char separator, List<(int First, int Last)> pairs)
    {
        char[]? changed = null;
        var (line, counted) = (1, 0);
        for (var open = text.IndexOf('"'); open >= 0; open = text.IndexOf('"', open + 1))
        {
            if (text.AsSpan(0, open).TrimEnd(' ') is [.., var before] && before != separator && before is not ('\n' or '\r'))
                continue;
            var close = text.IndexOf('"', open + 1);
            while (close >= 0 && text.AsSpan(close + 1).StartsWith('"'))
                close = text.IndexOf('"', close + 2);
            if (close < 0)
                break;
            if (text.AsSpan(open..close).Count('\n') is > 0 and var breaks && AreRows(text, open, close, separator))
            {
                changed ??= text.ToCharArray();
                changed.AsSpan(open..(close + 1)).Replace('"', Plain);
                (line, counted) = (line + text.AsSpan(counted..open).Count('\n'), open);
                pairs.Add((line, line + breaks));
            }

            open = close;
        }

        return changed is null ? text : new string(changed);
    }

    /// <summary>Gets whether each line of a quoted cell has as many cells as the row around it, and starts like it.</summary>
    private static bool AreRows(string text, int open, int close, char separator)
    {
        var end = text.IndexOf('\n', close) is >= 0 and var next ? next : text.Length;
        var (before, after) = (Quoted().Replace(text[(text.LastIndexOf('\n', open) + 1)..open], "0"),
            Quoted().Replace(text[(close + 1)..end], "0"));
        var width = (before + after).Split(separator).Length;
        var rows = (before + text[(open + 1)..close] + after).Split('\n').Where(row => row.Trim('\r').Length > 0)
            .Select(row => row.Split(separator)).ToList();
        return width > 2 && rows.Count > 1 && rows.TrueForAll(cells => cells.Length == width)
            && (rows.Count > 2 || rows[0][0].Any(char.IsDigit) == rows[1][0].Any(char.IsDigit));
    }

    [GeneratedRegex("\"[^\"]*\"")]
    private static partial Regex Quoted();
}
