namespace Lamella.Protocols;

/// <summary>Finds the column that gives patients without an event their time, by its cells and not by its name.</summary>
internal static class LastContact
{
    /// <summary>A column of times with fewer gaps has merely missing values.</summary>
    private const double MinGapShare = 0.1;

    /// <summary>Gets whether so many rows lack a time that a second column may have theirs.</summary>
    public static bool IsNeeded(DraftColumn time) => MarkFilled(time).Count(isFilled => !isFilled) >= MinGapShare * time.Cells.Length;

    /// <summary>Finds the column of the same kind that fills most gaps of a column of times; null if none is likely.</summary>
    public static DraftColumn? Find(DraftColumn time, IEnumerable<DraftColumn> others)
    {
        var hasTime = MarkFilled(time);
        var gaps = hasTime.Count(isFilled => !isFilled);
        var holdsDates = DraftGuess.HoldsDates(time);
        var fitting = others.Where(column => column != time && column.Cells.Length == hasTime.Length && IsOfKind(column))
            .Where(column => 2 * MarkFilled(column).Where((isFilled, row) => isFilled && !hasTime[row]).Count() > gaps)
            .ToList();

        // A last contact is usually empty for those who had the event, or else it is the latest of a patient's dates.
        var exclusive = fitting.Find(column => 2 * CountOverlap(column) < hasTime.Length - gaps);
        if (exclusive is not null || !holdsDates)
            return exclusive ?? fitting.Find(RepeatsTime);
        return fitting.MaxBy(column => column.Cells.Select(ReadDay).Where(double.IsFinite).DefaultIfEmpty().Average());

        bool IsOfKind(DraftColumn column) => holdsDates ? DraftGuess.HoldsDates(column) : DraftGuess.TypeOf(column).Type == "number";

        int CountOverlap(DraftColumn column) => MarkFilled(column).Where((isFilled, row) => isFilled && hasTime[row]).Count();

        bool RepeatsTime(DraftColumn column) =>
            2 * column.Cells.Where((cell, row) => hasTime[row] && cell == time.Cells[row]).Count() > hasTime.Length - gaps;
    }

    /// <summary>The order of day and month hardly changes which column is the latest.</summary>
    private static double ReadDay(string cell)
    {
        var day = DateCell.Parse(cell, DateCell.DayFirst);
        return double.IsFinite(day) ? day : DateCell.Parse(cell, DateCell.MonthFirst);
    }

    private static bool[] MarkFilled(DraftColumn column)
    {
        var missing = DraftGuess.Missing(column);
        return [.. column.Cells.Select(cell => cell is not ("" or "0") && !missing.Contains(cell))];
    }
}
