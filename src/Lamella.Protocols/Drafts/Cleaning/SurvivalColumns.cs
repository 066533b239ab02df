using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Makes events in words into 1 and 0, and dates into days.</summary>
internal static partial class SurvivalColumns
{
    /// <summary>A time is impossible above 100 years, or at ten times the next longest of at least 20.</summary>
    private const int MaxDays = 36_525, MaxLead = 10, MinTimes = 20;

    /// <summary>Names the time of an event that the author has named alone, and the survival columns of a GDC export.</summary>
    public static DraftOptions WithUsualColumns(DraftTable table, DraftOptions options)
    {
        if (options is not { Outcome: "", Time: "" })
            return options;
        if (DraftGuess.Survival(table.Columns).Time is { } time)
            return options.Event.Length > 0 ? options with { Time = time.Name } : options;
        if (Find("days_to_death") is not { } death || Find("days_to_last_follow_up") is not { } contact)
            return options;

        if (options.Event.Length == 0 && DraftGuess.Outcomes(table.Columns).Any())
            return options;
        var status = options.Event.Length > 0 ? options.Event : Find("vital_status");
        return status is null ? options : options with { Time = death, FurtherTimes = [contact], Event = status };

        string? Find(string name) => table.Columns.Select(c => c.Name).FirstOrDefault(own => own[(own.LastIndexOf('.') + 1)..] == name);
    }

    /// <summary>Finds the column that says whether the event happened; null in a study of another kind.</summary>
    public static DraftColumn? FindEvents(DraftTable table, DraftOptions options)
    {
        if (options.Outcome.Length > 0)
            return null;
        if (CommonColumns.Named(table, options.Event) is { } named)
            return named;
        if (options.Time.Length == 0 && DraftGuess.Survival(table.Columns).Time is null)
            return null;
        var candidates = table.Columns.Where(column => DraftGuess.IsNamedLikeEvent(column.Name)).ToList();
        return candidates.Find(column => column.Cells.Any(cell => ValueOf(cell, column, isCensoring: false) is not null))
            ?? candidates.Find(column => column.Cells.Contains("0") && column.Cells.Contains("1"));
    }

    public static DraftTable TranslateEvents(DraftTable table, DraftOptions options)
    {
        if (FindEvents(table, options) is not { } seen)
            return table;
        var translated = TableCleaner.Rewrite(seen, cell => Event(table, seen, cell, options));
        return table with { Columns = table.Columns.Replace(seen, translated) };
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
        if (start is not null)
            table.Decisions.ReadAsMissing(time.Name, ends.Append(start).SelectMany(c => c.Cells).Distinct().Where(DateCell.IsPlaceholder));
        var rows = Enumerable.Range(0, time.Cells.Length).Select(row => ends.ConvertAll(end => Read(end, row))).ToList();
        if (start is null && MayDropZeros(time, options) && Placeholders.DoZerosHideTimes(rows))
        {
            table.Decisions.ReadAsMissing(time.Name, ["0"]);
            rows.ForEach(row => row.RemoveAll(value => value == 0));
        }

        var days = rows.Select((own, row) => own.FirstOrDefault(double.IsFinite, double.NaN) - (start is null ? 0 : Read(start, row)));
        return table with
        {
            Columns = table.Columns.Replace(time, time with { Cells = [.. days.Select(d => double.IsNaN(d) ? "" : d.ToString("R"))] }),
        };
    }

    /// <summary>Reads as missing the times that are negative, or too long for any patient.</summary>
    public static DraftTable DropImpossibleTimes(DraftTable table, DraftOptions options)
    {
        if (options.Outcome.Length > 0 || (CommonColumns.Named(table, options.Time)
            ?? (DraftGuess.Survival(table.Columns) is (var guessed, not null) ? guessed : null)) is not { } time)
            return table;
        var values = DraftGuess.ValuesOf(time, []).Where(double.IsFinite).Order().ToList();
        var limit = table.Decisions.Times.GetValueOrDefault(time.Name) is { From.Length: > 0 } ? MaxDays
            : values.Count >= MinTimes && values[^2] > 0 ? MaxLead * values[^2] : double.MaxValue;
        var impossible = time.Cells.Where(cell => NumberCell.Parse(cell, '.') is var value && (value < 0 || value > limit)).ToList();

        // Many negative times are a column with the other sign, which the check refuses.
        if (impossible.Count == 0 || !AreSlips(impossible.Count, values.Count))
            return table;

        table.Decisions.ImpossibleTimes.AddRange(impossible);
        return table with
        {
            Columns = table.Columns.Replace(time,
                TableCleaner.Replace(table, time, impossible.Distinct().ToDictionary(cell => cell, _ => ""))),
        };
    }

    /// <summary>Gets whether so few of all times are impossible that each is a slip.</summary>
    public static bool AreSlips(int impossible, int all) => 5 * impossible <= all;

    /// <summary>Checks that it is clear which value of the event column means the event.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.UsageWrong"/>.</exception>
    public static void RequireMeaning(DraftPlan plan, DraftColumn seen, DraftOptions options)
    {
        if (options.EventValues.Count > 0 && !seen.Cells.Contains("1"))
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"No cell of column '{seen.Name}' is {string.Join(" or ", options.EventValues)}.",
                "Behind the = of --event, write one of its values: " + string.Join(", ", plan.Tables
                    .SelectMany(t => t.Decisions.Codes.GetValueOrDefault(CommonColumns.OwnName(t, seen))?.Keys.ToList() ?? []).Distinct()
                    .Take(MinTimes)));
        if (plan.Tables.Any(t => !t.Decisions.Codes.ContainsKey(CommonColumns.OwnName(t, seen)))
            && EventMeaning.FindSign(seen.Name, [.. plan.Survival.SelectMany(patients => patients)]) is { } sign
            && plan.Survival.All(own => own.Count() < MinTimes || EventMeaning.FindSign(seen.Name, [.. own]) is not null))
            throw Undecided(seen, sign);
    }

    /// <exception cref="LamellaException">The one table's column of events has values that nothing explains.</exception>
    public static void RequireKnownValues(DraftPlan plan)
    {
        // The tables of several hospitals may each have their own codes, which only their maps can translate.
        if (plan is not { Tables: [var table], Event: { } seen } || !HasOtherValues(seen))
            return;

        var translated = table.Decisions.Codes.GetValueOrDefault(seen.Name) ?? [];
        var cells = DraftGuess.Spellings(seen).Values.Except(translated.Values).Concat(translated.Keys);
        var values = cells.Order(StringComparer.Ordinal).Take(MinTimes);
        throw new LamellaException(ErrorCodes.UsageWrong,
            $"Column '{seen.Name}' has other values than 0 and 1, so it is unclear which mean the event: {string.Join(", ", values)}.",
            $"Name them, with commas between several: --event {YamlText.Of(seen.Name)}=VALUE");
    }

    /// <summary>Reads the number of a cell such as 1:DECEASED; null for any other.</summary>
    public static string? ReadNumbered(string cell) =>
        Numbered().Match(CodeNormaliser.KeyOf(cell)) is { Success: true } both ? both.Groups[1].Value : null;

    public static bool HasOtherValues(DraftColumn events) =>
        DraftGuess.Spellings(events).Values.Any(value => CodeNormaliser.Of(value) is not ("0" or "1"));

    /// <summary>Gets whether a table's censored patients have a status besides the one that means "no event so far".</summary>
    public static bool CensorsFurtherStatus(DraftTable table, DraftColumn events)
    {
        if (!table.Decisions.Codes.TryGetValue(CommonColumns.OwnName(table, events), out var translated))
            return false;

        var statuses = translated.Where(cell => cell.Value == "0")
            .Select(cell => table.Decisions.FindMergedCode(CommonColumns.OwnName(table, events), cell.Key) ?? cell.Key)
            .Select(CodeNormaliser.KeyOf)
            .Distinct()
            .ToList();
        if (statuses.Exists(Happened().IsMatch))
            return true;
        return statuses.Count > 1 && !statuses.TrueForAll(IsPlain);

        bool IsPlain(string status) => status.StartsWith('0') || Censored().IsMatch(status) || YesNo.Of(status, [.. statuses]) is not null;
    }

    /// <summary>Lists the cells that are translated to the event.</summary>
    public static IEnumerable<string> ListEventCells(DraftTable table, DraftColumn events)
    {
        if (!table.Decisions.Codes.TryGetValue(CommonColumns.OwnName(table, events), out var translated))
            return [];
        return translated.Where(cell => cell.Value == "1").Select(cell => cell.Key);
    }

    /// <param name="sign">Why the column is in doubt, as a clause.</param>
    public static LamellaException Undecided(DraftColumn column, string sign) => new(ErrorCodes.UsageWrong,
        $"Column '{column.Name}' {sign}, so it is unclear whether 1 means the event. A wrong guess would swap events and censored "
            + "patients.",
        $"If 1 or yes means that the patient was censored, write: --censored {YamlText.Of(column.Name)}\n"
            + $"If 1 means the event, write: --event {YamlText.Of(column.Name)}=1");

    private static bool MayDropZeros(DraftColumn time, DraftOptions options) =>
        !options.Confirmed.Contains(time.Name, StringComparer.OrdinalIgnoreCase);

    private static string Event(DraftTable table, DraftColumn column, string cell, DraftOptions options)
    {
        var value = options.EventValues.Count == 0 ? ValueOf(cell, column, options.IsEventCensoring)
            : options.EventValues.Any(named => CodeNormaliser.KeyOf(named) == CodeNormaliser.KeyOf(cell)) ? "1"
            : cell.Length == 0 || DraftGuess.Missing(column).Contains(cell) ? null : "0";
        if (value is null)
            return cell;
        if (value == "1" && column.Cells.Count(cell.Equals) < Variable.MinPatientsOfCode)
            table.Decisions.RareEvents.Add(cell);
        table.Decisions.Translate(column.Name, cell, value);
        return value;
    }

    /// <summary>Gets 1 for a cell that means an event, 0 for one that means none; null if it is unknown or needs no translation.</summary>
    /// <param name="isCensoring">Whether the author says that 1 and yes mean censored.</param>
    private static string? ValueOf(string cell, DraftColumn column, bool isCensoring)
    {
        var key = CodeNormaliser.KeyOf(cell);

        // "Yes" in a column named censored or alive is no event. Tables use 1 in a column named censored for either.
        var answer = key is "0" or "1" && (isCensoring || DraftGuess.IsNamedLikeAlive(column.Name)) ? key == "1"
            : YesNo.Of(cell, column.Cells);
        return answer is { } isYes ? isYes == (!isCensoring && DraftGuess.Censoring([column]) is null) ? "1" : "0"
            : ReadNumbered(cell) ?? (Happened().IsMatch(key) ? "1" : Censored().IsMatch(key) ? "0" : null);
    }

    private static DraftColumn GuessStart(DraftTable table, List<DraftColumn> ends)
    {
        var dates = table.Columns.Except(ends).Where(DraftGuess.HoldsDates).ToList();
        return dates.FindAll(c => StartName().IsMatch(c.Name)) is [var named] ? named
            : throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{ends[0].Name}' of '{table.File}' contains dates, and it is "
                + "unclear from which date the time counts.", "Name it with --start COLUMN. "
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

    [GeneratedRegex(@"^(event|dead|death|died|deceased|expired|tot|verstorben|d\u00e9c\u00e9d\u00e9e?|recurred"
        + @"|recurrence|relapsed?|rezidiv|progress(ed|ion)|recurred/progressed|fallecid[oa]|falecid[oa]|[o\u00f3]bito|decedut[oa]|overleden"
        + @"|\u6b7b\u4ea1|\u518d\u767a|\uc0ac\ub9dd)\z")]
    private static partial Regex Happened();

    [GeneratedRegex(@"^(no (event|recurrence|relapse|progression)|censored|alive|living|lebt|lebend|vivante?"
        + @"|disease[ -]?free|kein rezidiv|lost to follow[ -]?up|viv[oa]|\u751f\u5b58|\u5b58\u6d3b|\uc0dd\uc874)\z")]
    private static partial Regex Censored();

    [GeneratedRegex("diagnos|surgery|resection|operation|(^|[^a-z])(op|dx)([^a-z]|\\z)|start|baseline|random|enrol|biopsy",
        RegexOptions.IgnoreCase)]
    private static partial Regex StartName();
}
