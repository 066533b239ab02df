using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads dates as people and spreadsheets write them. A time of day is ignored.</summary>
internal static partial class DateCell
{
    /// <summary>Values of <see cref="TableMap.Dates"/>.</summary>
    public const string DayFirst = "dmy", MonthFirst = "mdy";

    /// <summary>Spreadsheets count days from here; these counts are the years 1927 to 2064.</summary>
    private const int SerialZero = 693_593, MinSerial = 10_000, MaxSerial = 60_000;

    private static readonly string[] Orders = [DayFirst, MonthFirst];

    private static readonly string[] Formats =
    [
        "yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyyMMdd", "d.M.yyyy", "d.M.yy", "d-MMM-yyyy", "d-MMM-yy", "d MMM yyyy", "ddMMMyyyy",
        "yyyy\u5e74M\u6708d\u65e5", "yyyy\ub144 M\uc6d4 d\uc77c",
    ];

    private static readonly string[] DayFirstFormats = ["d/M/yyyy", "d/M/yy", "d-M-yyyy"];
    private static readonly string[] MonthFirstFormats = ["M/d/yyyy", "M/d/yy", "M-d-yyyy"];

    /// <summary>The days that databases and spreadsheets write where they have no date.</summary>
    private static readonly double[] Placeholders = Array.ConvertAll(
        ["0001-1-1", "1753-1-1", "1899-12-30", "1899-12-31", "1900-1-1", "2099-12-31", "2999-12-31", "9999-1-1", "9999-9-9", "9999-12-31"],
        text => DayOf(text, Formats));

    /// <summary>MySQL writes these, which are no days at all.</summary>
    private static readonly string[] ZeroDates = ["0000-00-00", "0000-00-00 00:00:00", "00.00.0000", "00/00/0000"];

    /// <summary>Gets a date's day since the year 1; NaN for a placeholder or no date. A spreadsheet's serial number is a date.</summary>
    /// <param name="order">How to read <c>03/04/2020</c>; empty: such a cell is no date.</param>
    public static double Parse(string cell, string order) => DayOf(cell, order) is var day && Placeholders.Contains(day) ? double.NaN : day;

    /// <summary>Gets whether a cell is a date that stands for none, such as 31.12.9999.</summary>
    public static bool IsPlaceholder(string cell) => cell.Length is >= 8 and <= 40 && char.IsAsciiDigit(cell[0])
        && (cell.Length == 8 || double.IsNaN(NumberCell.Parse(cell, '.')))
        && (ZeroDates.Contains(cell) || Array.Exists(Orders, order => Placeholders.Contains(DayOf(cell, order))));

    /// <summary>Gets whether a cell is a date in either order, and not just a number.</summary>
    public static bool IsWritten(string cell) => cell.Length is >= 6 and <= 40 && char.IsAsciiDigit(cell[0])
        && double.IsNaN(NumberCell.Parse(cell, '.')) && Array.Exists(Orders, order => !double.IsNaN(Parse(cell, order)));

    /// <summary>Finds the order of day and month in which more cells are dates; empty if both fit as well.</summary>
    public static string FindOrder(IEnumerable<string> cells) =>
        cells.Sum(cell => (double.IsNaN(Parse(cell, DayFirst)) ? 0 : 1) - (double.IsNaN(Parse(cell, MonthFirst)) ? 0 : 1)) switch
        {
            > 0 => DayFirst,
            < 0 => MonthFirst,
            _ => "",
        };

    private static double DayOf(string cell, string order)
    {
        if (NumberCell.Parse(cell, null) is >= MinSerial and <= MaxSerial and var serial)
            return SerialZero + Math.Floor(serial);
        var text = Time().Replace(cell, "");
        var day = DayOf(text, Formats);
        return double.IsNaN(day) && order.Length > 0 ? DayOf(text, order == DayFirst ? DayFirstFormats : MonthFirstFormats) : day;
    }

    private static double DayOf(string text, string[] formats) =>
        DateOnly.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day.DayNumber : double.NaN;

    [GeneratedRegex(@"[ T][0-9]{1,2}:[0-9]{2}.*\z")]
    private static partial Regex Time();
}
