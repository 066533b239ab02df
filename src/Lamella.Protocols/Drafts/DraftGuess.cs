using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Guesses what a column is from its header and cells. Guesses are written down as such; the author decides.</summary>
internal static partial class DraftGuess
{
    /// <summary>Up to this many different whole numbers are taken for codes.</summary>
    public const int MaxNumericCodes = 5;

    /// <summary>More different texts than this are no list of codes.</summary>
    private const int MaxCodes = 30;

    /// <summary>A longer text is no code.</summary>
    private const int MaxCodeLength = 200;

    /// <summary>A draft asks for a column's type many times.</summary>
    private static readonly ConditionalWeakTable<DraftColumn, Tuple<string, string[]>> Types = [];

    private static readonly ConditionalWeakTable<DraftColumn, string[]> Marks = [];

    /// <summary>Cells of a column that mean "not known", as they are spelled there.</summary>
    public static string[] Missing(DraftColumn column) => Marks.GetValue(column, _ => column.Cells.Distinct().ToList() is var cells
        ? [.. cells.Where(c => c.Length > 0 && MissingValue.IsUsualMark(c, cells)).Order(StringComparer.Ordinal)] : []);

    /// <summary>Gets the most frequent spelling of each known value, by its <see cref="CodeNormaliser.KeyOf"/>.</summary>
    public static Dictionary<string, string> Spellings(DraftColumn column) => column.Cells.CountBy(c => c)
        .Where(c => c.Key.Length > 0 && !Missing(column).Contains(c.Key)).GroupBy(c => CodeNormaliser.KeyOf(c.Key))
        .ToDictionary(g => g.Key, g => g.OrderByDescending(c => c.Value).ThenBy(c => c.Key, StringComparer.Ordinal).First().Key);

    /// <summary>Type of a column, and its codes where it is a code.</summary>
    public static (string Type, string[] Codes) TypeOf(DraftColumn column) =>
        Types.GetValue(column, c => Judge(c).ToTuple()).ToValueTuple();

    /// <summary>Gets whether a column holds dates: as such, or by its name as a spreadsheet's serial numbers.</summary>
    public static bool HoldsDates(DraftColumn column)
    {
        var cells = column.Cells.Where(c => c.Length > 0).Distinct().Except(Missing(column)).Take(100).ToList();
        var isNamed = DateName().IsMatch(ColumnName.ToWords(column.Name));
        return 2 * cells.Count(c => DateCell.IsWritten(c) || (isNamed && !double.IsNaN(DateCell.Parse(c, "")))) > cells.Count;
    }

    /// <summary>Gets each cell as the index of its code, or without codes as a number; NaN if it is missing.</summary>
    public static double[] ValuesOf(DraftColumn column, string[] codes)
    {
        var keys = Array.ConvertAll(codes, CodeNormaliser.KeyOf);
        var values = column.Cells.Distinct().ToDictionary(cell => cell, cell => codes.Length == 0 ? NumberOf(cell)
            : Array.IndexOf(keys, CodeNormaliser.KeyOf(cell)) is >= 0 and var index ? index : double.NaN);
        return [.. column.Cells.Select(cell => values[cell])];
    }

    /// <summary>Gets whether a number is written like an id or a code: 007.</summary>
    public static bool HasLeadingZero(string cell) => cell is ['0', >= '0' and <= '9', ..];

    public static bool IsNamedLikeEvent(string name) => EventName().IsMatch(name);

    /// <summary>Gets whether a column describes the bags and no patient: those that making and importing bags adds to its table.</summary>
    public static bool IsOfBags(string name) => name is "tiles" or "positive_share";

    /// <summary>Gets whether a column by its name holds a common measurement or a time.</summary>
    public static bool IsMeasurement(string name) => TimeName().IsMatch(name) || DraftScale.IsInTextbooks(name);

    /// <summary>Gets whether a column of ids repeats them so often that it may name something else, such as the ward.</summary>
    public static bool HasFewPatients(DraftColumn ids) => ids.Cells.Distinct().Count() * 3 < ids.Cells.Length;

    /// <summary>Gets the columns that are named like an outcome, the most likely first.</summary>
    public static IEnumerable<DraftColumn> Outcomes(IReadOnlyList<DraftColumn> columns) =>
        new[] { OutcomeName(), ResponseName(), FindingName() }
            .SelectMany(name => columns.Where(c => name.IsMatch(ColumnName.ToWords(c.Name)) && TypeOf(c).Type != "text"));

    /// <summary>Time and event columns by name, or nulls.</summary>
    public static (DraftColumn? Time, DraftColumn? Event) Survival(IReadOnlyList<DraftColumn> columns)
    {
        var time = columns.FirstOrDefault(c => TimeName().IsMatch(c.Name) && TypeOf(c).Type == "number");
        var events = columns.Where(c => EventName().IsMatch(c.Name) && Spellings(c).Keys.All(key => key is "0" or "1")).ToList();

        // Among several endpoints, the names of a time and its event begin alike, as in pfs_months and pfs_event.
        var endpoint = Endpoint().Match(time?.Name ?? "");
        var ofTime = events.Find(c => endpoint.Success && c.Name.StartsWith(endpoint.Value, StringComparison.OrdinalIgnoreCase));
        return (time, ofTime ?? events.FirstOrDefault());
    }

    /// <summary>The column that by its name is 1 where the event did not happen, or null.</summary>
    public static DraftColumn? Censoring(IEnumerable<DraftColumn> columns) =>
        columns.FirstOrDefault(c => EventMeaning.IsNamedLikeCensoring(c.Name) || IsNamedLikeAlive(c.Name));

    /// <summary>Gets whether a column by its name says that the patient lives, or is free of disease.</summary>
    public static bool IsNamedLikeAlive(string name) => AliveName().IsMatch(ColumnName.ToWords(name));

    /// <summary>
    /// The codes that are named like a positive class, if all others are named like a negative one or there are only two; else none. Of 1
    /// and 2 either may mean yes.
    /// </summary>
    public static string[] Positives(string[] codes)
    {
        string[] positive = codes.Contains("2") ? [] : [.. codes.Where(c => YesNo.Of(c, codes) ?? IsPositiveName(c))];
        return codes.Length == 2 ? positive.Length == 1 ? positive : []
            : positive.Length < codes.Length && codes.Except(positive).All(c => !YesNo.Of(c, codes) ?? IsNegativeName(c))
                ? positive : [];
    }

    /// <summary>Gets whether a code is a usual word for the positive or the negative class.</summary>
    public static bool IsNamedLikeClass(string code, IEnumerable<string> column) =>
        YesNo.Of(code, column) is not null || IsPositiveName(code) || IsNegativeName(code);

    private static bool IsPositiveName(string code) =>
        PositiveName().IsMatch(code) || CodeWords.MeaningOf(CodeNormaliser.KeyOf(code)) == CodeWords.Positive;

    private static bool IsNegativeName(string code) =>
        NegativeName().IsMatch(code) || CodeWords.MeaningOf(CodeNormaliser.KeyOf(code)) == CodeWords.Negative;

    private static (string, string[]) Judge(DraftColumn column)
    {
        if (column.IsNumber)
            return ("number", []);
        if (column.Codes is { } decided)
            return ("code", decided);
        var spellings = Spellings(column).OrderBy(s => s.Key, StringComparer.Ordinal).Select(s => CodeNormaliser.Of(s.Value)).ToList();
        var known = column.Cells.Count(c => c.Length > 0 && !Missing(column).Contains(c));
        if (HoldsDates(column))
            return ("text", []);

        // One 07 among ages is a number, and so are its column's others.
        var numbers = known > 0 && spellings.TrueForAll(c => !double.IsNaN(NumberOf(c)))
            && spellings.Count(HasLeadingZero) <= (spellings.Count > MaxNumericCodes && column.Cells.Count(HasLeadingZero) == 1 ? 1 : 0);
        if (numbers && (spellings.Count is > MaxNumericCodes or < 2 || spellings.Exists(v => !Digits().IsMatch(v))))
            return ("number", []);
        if (spellings.Count < 2 || spellings.Exists(v => v.Length > MaxCodeLength)
            || (!numbers && (spellings.Count > MaxCodes || spellings.Count > known / 2.0)))
            return ("text", []);
        return ("code", numbers ? [.. spellings.OrderBy(v => int.Parse(v))] : [.. spellings]);
    }

    private static double NumberOf(string cell) => NumberCell.IsLimit(cell) ? double.NaN : NumberCell.Parse(cell, '.');

    [GeneratedRegex("^[+-]?[0-9]{1,9}\\z")]
    private static partial Regex Digits();

    [GeneratedRegex(@"\b(date|dob|dt)\b|datum\b|birthday|last (contact|follow ?up)\z")]
    private static partial Regex DateName();

    [GeneratedRegex(@"^((resp |is |t)?pcr( rd)?|responder|((pathologic(al)? )?complete|pathologic(al)?|treatment|therapy) response)"
        + @"( (status|label|flag))?\z")]
    private static partial Regex ResponseName();

    [GeneratedRegex(@"^(has |is )?((heart )?diseased?|cancer|malignan(t|cy)|progression|remission|relapsed|recurred|endpoint|ground truth)"
        + @"( (status|label|flag))?\z")]
    private static partial Regex FindingName();

    [GeneratedRegex("^(outcome|label|target|class|response|relapse|recurrence|diagnosis|rezidiv|ansprechen|y)\\z", RegexOptions.IgnoreCase)]
    private static partial Regex OutcomeName();

    [GeneratedRegex("^(t|time|days|months|os|pfs|dfs|(os|pfs|dfs|survival|followup|follow_up)_?(time|days|months))\\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex TimeName();

    [GeneratedRegex("^(e|event|dead|death|died|(os|pfs|dfs|vital)_?(event|status))\\z", RegexOptions.IgnoreCase)]
    private static partial Regex EventName();

    [GeneratedRegex("^(os|pfs|dfs)", RegexOptions.IgnoreCase)]
    private static partial Regex Endpoint();

    [GeneratedRegex(@"^((is|still|patient) )?(alive|living|survived|survivor|lebt|lebend|am leben|vivante?|en vie|viv[oa]|\u751f\u5b58"
        + @"|(disease|event|relapse|recurrence|progression) free)( (at .*|flag|yn|y n|noch))?\z")]
    private static partial Regex AliveName();

    [GeneratedRegex("^(0|unchecked|negative|neg|-|normal|benign|rd|absent|healthy)\\z", RegexOptions.IgnoreCase)]
    private static partial Regex NegativeName();

    [GeneratedRegex("^(1|checked|positive|pos|\\+|tumou?r|malignant|pcr|responder|present|diseased?)\\z", RegexOptions.IgnoreCase)]
    private static partial Regex PositiveName();
}
