using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Makes events in words into 1 and 0, and dates into days.</summary>
internal static partial class SurvivalColumns
{
    public static DraftTable TranslateEvents(DraftTable table, DraftOptions options)
    {
        var seen = options.Outcome.Length > 0 ? null : CommonColumns.Named(table, options.Event)
            ?? (options.Time.Length == 0 && DraftGuess.Survival(table.Columns).Time is null ? null
                : table.Columns.FirstOrDefault(c => DraftGuess.IsNamedLikeEvent(c.Name) && c.Cells.Any(cell => ValueOf(cell) is not null)));
        return seen is null ? table
            : table with { Columns = table.Columns.Replace(seen, TableCleaner.Rewrite(seen, cell => Event(table, seen, cell))) };
    }

    /// <exception cref="LamellaException">The time is a date, and its start or its order of day and month is unknown.</exception>
    public static DraftTable CalculateTimes(DraftTable table, DraftOptions options)
    {
        if (options.Outcome.Length > 0 || CommonColumns.Named(table, options.Time) is not { } time
            || (options.FurtherTimes.Count == 0 && !DraftGuess.HoldsDates(time) && options.Start.Length == 0))
            return table;
        List<DraftColumn> ends = [time, .. options.FurtherTimes.Select(name => CommonColumns.Named(table, name)!)];
        var start = CommonColumns.Named(table, options.Start) ?? (DraftGuess.HoldsDates(time) ? GuessStart(table, ends) : null);
        table.Decisions.Times[time.Name] = new TimeColumns([.. ends.Select(c => c.Name)], start?.Name ?? "");
        var order = start is null ? "" : FindOrder(table, [start, .. ends]);
        double Read(DraftColumn column, int row) =>
            start is null ? NumberCell.Parse(column.Cells[row], '.') : DateCell.Parse(column.Cells[row], order);
        var days = Enumerable.Range(0, time.Cells.Length).Select(row =>
            ends.Select(end => Read(end, row)).FirstOrDefault(double.IsFinite, double.NaN) - (start is null ? 0 : Read(start, row)));
        return table with
        {
            Columns = table.Columns.Replace(time, time with { Cells = [.. days.Select(d => double.IsNaN(d) ? "" : d.ToString("R"))] }),
        };
    }

    private static string Event(DraftTable table, DraftColumn column, string cell)
    {
        if (ValueOf(cell) is not { } value)
            return cell;

        // "Yes" in a column named censored is no event.
        if (DraftGuess.Censoring([column]) is not null && Answer().IsMatch(CodeNormaliser.KeyOf(cell)))
            value = value == "1" ? "0" : "1";
        table.Decisions.Translate(column.Name, cell, value);
        return value;
    }

    /// <summary>Gets 1 for a word that means an event, 0 for one that means none; else null.</summary>
    private static string? ValueOf(string cell) => CodeNormaliser.KeyOf(cell) is var key && Numbered().Match(key) is { Success: true } both
        ? both.Groups[1].Value : Happened().IsMatch(key) ? "1" : Censored().IsMatch(key) ? "0" : null;

    private static DraftColumn GuessStart(DraftTable table, List<DraftColumn> ends)
    {
        var dates = table.Columns.Except(ends).Where(DraftGuess.HoldsDates).ToList();
        return dates.FindAll(c => StartName().IsMatch(c.Name)) is [var named] ? named
            : throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{ends[0].Name}' of '{table.File}' holds dates, and no column is "
                + "clearly the date from which the time counts.", "Name it with --start COLUMN. "
                + (dates.Count > 0 ? $"Other columns with dates: {string.Join(", ", dates.Select(c => c.Name))}." : "The table has none."));
    }

    private static string FindOrder(DraftTable table, List<DraftColumn> used)
    {
        if (used.SelectMany(c => c.Cells).FirstOrDefault(c => double.IsNaN(DateCell.Parse(c, "")) && DateCell.IsWritten(c)) is not { } cell)
            return "";
        return table.Decisions.Dates = DateCell.FindOrder(table.Columns.SelectMany(c => c.Cells.Distinct()).Where(DateCell.IsWritten))
            is { Length: > 0 } order ? order
            : throw new LamellaException(ErrorCodes.UsageWrong, $"In the dates of '{table.File}', such as {cell}, either the day or the "
                + "month may come first.", "Save the table as .xlsx, or with dates as 2020-12-31.");
    }

    // As cBioPortal writes them: 1:DECEASED.
    [GeneratedRegex(@"^([01]) ?: ?\p{L}")]
    private static partial Regex Numbered();

    [GeneratedRegex(@"^(yes|y|ja|j|oui|true|wahr|no|n|nein|non|false|falsch)\z")]
    private static partial Regex Answer();

    [GeneratedRegex(@"^(yes|y|ja|j|oui|true|wahr|event|dead|death|died|deceased|expired|tot|verstorben|d\u00e9c\u00e9d\u00e9e?|recurred"
        + @"|recurrence|relapsed?|rezidiv|progress(ed|ion)|recurred/progressed)\z")]
    private static partial Regex Happened();

    [GeneratedRegex(@"^(no|n|nein|non|false|falsch|no (event|recurrence|relapse|progression)|censored|alive|living|lebt|lebend|vivante?"
        + @"|disease[ -]?free|kein rezidiv|lost to follow[ -]?up)\z")]
    private static partial Regex Censored();

    [GeneratedRegex("diagnos|surgery|resection|operation|(^|[^a-z])(op|dx)([^a-z]|\\z)|start|baseline|random|enrol|biopsy",
        RegexOptions.IgnoreCase)]
    private static partial Regex StartName();
}
