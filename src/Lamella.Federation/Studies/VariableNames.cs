using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads what a variable's name states: a unit, as in <c>age_years</c>, or a standard endpoint, as in <c>OS.time</c>.</summary>
internal static partial class VariableNames
{
    /// <summary>Gets the unit in a number's name; empty if the name does not state one beyond doubt.</summary>
    /// <param name="isTime">Whether the number is the time of a survival study.</param>
    public static string FindUnit(string name, bool isTime)
    {
        var bracketed = Bracketed().Match(name).Groups[1].Value;
        if (bracketed == "%" || (bracketed.Length > 1 && UnitCell.KindOf(bracketed) is not null))
            return bracketed;

        var words = ColumnName.ToWords(name);
        var unit = isTime ? TimeUnit().Match(words) : QuantityWithUnit().Match(words);
        return unit.Groups["unit"].Value;
    }

    /// <summary>Gets the endpoint that a survival column abbreviates; null for none.</summary>
    public static string? FindEndpoint(string name) => ColumnName.ToWords(name).Split(' ')[0] switch
    {
        "os" => "Overall survival",
        "pfs" => "Progression-free survival",
        "pfi" => "Progression-free interval",
        "dfs" => "Disease-free survival",
        "dfi" => "Disease-free interval",
        "dss" => "Disease-specific survival",
        "efs" => "Event-free survival",
        "rfs" => "Recurrence-free survival",
        "dmfs" => "Distant metastasis-free survival",
        _ => null,
    };

    /// <summary>Names the outcome of a survival study by its two columns, such as "survival" or "time to relapse".</summary>
    public static string NameEndpoint(string time, string happening)
    {
        if ((FindEndpoint(time) ?? FindEndpoint(happening)) is { } endpoint)
            return endpoint.ToLowerInvariant();

        var events = new[] { happening, time }.Select(name => OfAnyEvent().Replace(ColumnName.ToWords(name), "").Trim());
        var named = events.FirstOrDefault(words => words.Length > 0, "the event");
        return Death().IsMatch(named) ? "survival" : $"time to {named}";
    }

    /// <summary>Writes a name with spaces between its words, and without the unit at its end.</summary>
    public static string ToLabel(string name, string unit)
    {
        var label = Separator().Replace(name, " ").Trim();
        string[] endings = [$" in {unit}", $" {unit}", $" ({unit})", $" [{unit}]"];
        var ending = Array.Find(endings, candidate => label.EndsWith(candidate, StringComparison.OrdinalIgnoreCase));
        return ending is null ? label : label[..^ending.Length];
    }

    [GeneratedRegex(@"[(\[]([^()\[\]]+)[)\]]\z")]
    private static partial Regex Bracketed();

    // After a number, as in "os 5 years", the word belongs to that number.
    [GeneratedRegex(@"(?<![0-9] )\b(?<unit>days|weeks|months|years)\b")]
    private static partial Regex TimeUnit();

    // The unit must suit the quantity: "pack years" is no time, and "mitoses per mm" is no length.
    [GeneratedRegex(@"\b((age( at [a-z]+)?|time|duration|interval) (in )?(?<unit>days|weeks|months|years)"
        + @"|(size|diameter|thickness|depth|height|length|margin) (in )?(?<unit>mm|cm)|weight (in )?(?<unit>kg|g)|(?<unit>percent))\z")]
    private static partial Regex QuantityWithUnit();

    [GeneratedRegex(@"_+|(?<=\p{L})\.(?=\p{L})")]
    private static partial Regex Separator();

    // The words of a column of times or events that do not say what has happened.
    [GeneratedRegex(@"\b(dates?|time|days?|weeks?|months?|years?|of|to|until|in|at|is|has|status|events?|censor\w*|observed|last|contact"
        + @"|follow ?up|fu|duration|indicator|flag)\b ?")]
    private static partial Regex OfAnyEvent();

    [GeneratedRegex(@"^(death|dead|died|deceased|alive|vital|survival|mortality)\z")]
    private static partial Regex Death();
}
