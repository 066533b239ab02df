using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Guesses what a column is from its header and cells. Guesses are written down as such; the author decides.</summary>
internal static partial class DraftGuess
{
    /// <summary>More different texts than this are no list of codes.</summary>
    private const int MaxCodes = 30;

    /// <summary>Up to this many different whole numbers are taken for codes.</summary>
    private const int MaxNumericCodes = 5;

    private static readonly string[] MissingWords = ["NA", "N/A", "NAN", "NULL", "UNKNOWN", "NOT REPORTED", "?", "-", "."];

    /// <summary>Cells of a column that mean "not known", as they are spelled there.</summary>
    public static string[] Missing(DraftColumn column) =>
        [.. column.Cells.Where(c => MissingWords.Contains(c.ToUpperInvariant())).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Type of a column, and its codes where it is a code.</summary>
    public static (string Type, string[] Codes) TypeOf(DraftColumn column)
    {
        var missing = Missing(column);
        var known = column.Cells.Where(c => c.Length > 0 && !missing.Contains(c)).Select(CodeNormaliser.Of).ToList();
        var values = known.Distinct().ToList();
        var numbers = known.Count > 0 && known.TrueForAll(c => IsNumber(c));
        if (numbers && (values.Count > MaxNumericCodes || values.Count < 2 || values.Exists(v => !Digits().IsMatch(v))))
            return ("number", []);
        if (values.Count < 2 || (!numbers && (values.Count > MaxCodes || values.Count > known.Count / 2.0)))
            return ("text", []);
        var codes = numbers ? values.OrderBy(v => int.Parse(v)) : values.Order(StringComparer.Ordinal);
        return ("code", [.. codes]);
    }

    /// <summary>Gets each cell as the index of its code, or without codes as a number; NaN if it is missing.</summary>
    public static double[] ValuesOf(DraftColumn column, string[] codes) => [.. column.Cells.Select(CodeNormaliser.Of).Select(cell =>
        codes.Length == 0 ? NumberOf(cell) : Array.IndexOf(codes, cell) is >= 0 and var index ? index : double.NaN)];

    /// <summary>Gets whether a column describes the bags and no patient: those that making and importing bags adds to its table.</summary>
    public static bool IsOfBags(string name) => name is "tiles" or "positive_share";

    /// <summary>Gets whether a column by its name holds a common measurement or a time.</summary>
    public static bool IsMeasurement(string name) => TimeName().IsMatch(name) || DraftScale.IsKnown(name);

    /// <summary>
    /// The patient column by name, unless slides are linked by the ids of another; or null. Without slides an id is never guessed from its
    /// values, which an age may have too.
    /// </summary>
    public static DraftColumn? Patient(DraftTable table)
    {
        int CountLinked(DraftColumn? column) => column?.Cells.Distinct().Count(table.LinkedPatients.Contains) ?? 0;
        var named = table.Columns.FirstOrDefault(c => PatientColumnName.IsUsual(c.Name))
            ?? table.Columns.Where(c => ParticipantName().IsMatch(ColumnName.ToWords(c.Name)) && !HasFewPatients(c))
                .MinBy(c => c.Cells.Distinct().Count());
        return table.Columns.MaxBy(CountLinked) is var linked && CountLinked(linked) > CountLinked(named) ? linked : named;
    }

    /// <summary>Gets whether a column of ids repeats them so often that it may name something else, such as the ward.</summary>
    public static bool HasFewPatients(DraftColumn ids) => ids.Cells.Distinct().Count() * 3 < ids.Cells.Length;

    /// <summary>Gets the columns that are named like an outcome, the most likely first.</summary>
    public static IEnumerable<DraftColumn> Outcomes(IReadOnlyList<DraftColumn> columns) =>
        new[] { OutcomeName(), ResponseName(), FindingName() }
            .SelectMany(name => columns.Where(c => name.IsMatch(ColumnName.ToWords(c.Name)) && TypeOf(c).Type != "text"));

    /// <summary>Time and event columns by name, or nulls.</summary>
    public static (DraftColumn? Time, DraftColumn? Event) Survival(IReadOnlyList<DraftColumn> columns) => (
        columns.FirstOrDefault(c => TimeName().IsMatch(c.Name) && TypeOf(c).Type == "number"),
        columns.FirstOrDefault(c => EventName().IsMatch(c.Name) && c.Cells.All(x => x is "" or "0" or "1" or "0.0" or "1.0")));

    /// <summary>The column that by its name is 1 where the event did not happen, or null.</summary>
    public static DraftColumn? Censoring(IEnumerable<DraftColumn> columns) => columns.FirstOrDefault(c => CensoringName().IsMatch(c.Name));

    /// <summary>
    /// The codes that are named like a positive class, if all others are named like a negative one or there are only two; else none. Of 1
    /// and 2 either may mean yes.
    /// </summary>
    public static string[] Positives(string[] codes)
    {
        string[] positive = codes.Contains("2") ? [] : [.. codes.Where(c => PositiveName().IsMatch(c))];
        return codes.Length == 2 ? positive.Length == 1 ? positive : []
            : positive.Length < codes.Length && codes.Except(positive).All(c => NegativeName().IsMatch(c)) ? positive : [];
    }

    /// <summary>
    /// Gets a number whose comma may stand before decimals or separate thousands, if its column does not tell which; null without any.
    /// </summary>
    public static string? UncertainNumber(DraftTable table)
    {
        var numbers = table.Columns.Where(c => TypeOf(c).Type == "number").Select(c => c.Cells.Where(IsNumber).ToList()).ToList();
        return numbers.Exists(cells => cells.Exists(c => c.Contains('.'))) ? null
            : numbers.Select(cells => cells.FindAll(c => c.Contains(',')))
                .FirstOrDefault(cells => cells.Count > 0 && cells.TrueForAll(Thousands().IsMatch))?[0];
    }

    private static bool IsNumber(string cell) => !double.IsNaN(NumberOf(cell)) && !LeadingZero().IsMatch(cell);

    private static double NumberOf(string cell) =>
        double.TryParse(cell.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value : double.NaN;

    [GeneratedRegex("^[+-]?[0-9]{1,9}\\z")]
    private static partial Regex Digits();

    [GeneratedRegex("^[+-]?[1-9][0-9]{0,2},[0-9]{3}\\z")]
    private static partial Regex Thousands();

    [GeneratedRegex("^0[0-9]")]
    private static partial Regex LeadingZero();

    [GeneratedRegex(@"^((bcr )?patient|pat|pt|case|u?subj(ect)?|participant|donor|person|trial|study|record|(case )?submitter)"
        + @" ?(id|identifier|nr|no|number|code|barcode)\z|^(participant|donor|pseudonym)\z")]
    private static partial Regex ParticipantName();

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

    [GeneratedRegex("censor", RegexOptions.IgnoreCase)]
    private static partial Regex CensoringName();

    [GeneratedRegex("^(0|no|n|nein|non|nao|n\u00e3o|false|negative|neg|-|normal|benign|rd|absent|healthy)\\z", RegexOptions.IgnoreCase)]
    private static partial Regex NegativeName();

    [GeneratedRegex("^(1|yes|y|ja|j|oui|si|s\u00ed|sim|true|positive|pos|\\+|tumou?r|malignant|pcr|responder|present|diseased?)\\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex PositiveName();
}
