using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads the name of a table's column, however its words are joined.</summary>
internal static partial class ColumnName
{
    /// <summary>Gets the words in lower case, with one space between them: <c>daysTo.Relapse</c> gives <c>days to relapse</c>.</summary>
    public static string ToWords(string name) => Boundary().Replace(name, " ").Trim().ToLowerInvariant();

    /// <summary>Gets whether a column is named like an outcome, or like something that is recorded after treatment.</summary>
    internal static bool IsLater(string name) => ToWords(name) is var words && !Earlier().IsMatch(words)
        && Later().IsMatch(Measurement().Replace(words, "measurement"));

    /// <summary>Gets whether a column names hospitals. A "site" may be a place in the body, and a "cohort" a period.</summary>
    internal static bool IsOfHospital(string name) => Hospital().IsMatch(ToWords(name));

    [GeneratedRegex(@"^(study |treating )?(hospital|clinic|cent(er|re)|institut(e|ion)|klinik|zentrum|krankenhaus|ziekenhuis)"
        + @"( (id|name|code))?\z")]
    private static partial Regex Hospital();

    // A single small letter belongs to the capitals after it, as in pCR.
    [GeneratedRegex(@"[^\p{L}\p{N}]+|(?<=\p{Ll}{2})(?=\p{Lu})")]
    private static partial Regex Boundary();

    [GeneratedRegex(@"\b(prior|previous|history|family|(?<!(from|since|post|after) )baseline|pre ?(treatment|therapy|nact?|op(erative)?)"
        + @"|at (the )?(time of )?diagnosis)\b")]
    private static partial Regex Earlier();

    // These are known at diagnosis, although they contain a word of follow-up.
    [GeneratedRegex(@"recurrence score|survivin|prevent|vital (capacity|signs?|tumou?r)|resp rate|post ?(meno|code)"
        + @"|meno\w* (status )?post|(immune|o?estrogen|androgen|inflammatory|interferon|alpha|gamma|damage|stromal) response"
        + @"|(echo|repetition|inversion|acquisition|scan|thrombin|thromboplastin|bleeding|doubling|fixation|ischa?emi[ac]) time"
        + @"|\w+ to (birth|(initial \w+ )?diagnosis|biopsy)")]
    private static partial Regex Measurement();

    // The status of a receptor is known at diagnosis, that of a patient is not. Also in German.
    [GeneratedRegex(@"death|dead|died|deceased|mortality|censor|event|surviv|follow|recur|relapse|progress|vital|respon(se|der)|outcome"
        + @"|remission|\b(os|pfs|dfs|efs|d?rfs|dmfs|dss|pfi|dfi|time|alive|resp|recist|trg|mandard|dworak|after|post)\b|^status\z"
        + @"|^(t|b|is |non )?pcr\b|\brcb|\byp ?([tnm]([0-4x]\w*|is)?|tnm|stage)\b|\bpost(op|nac|neoadj|treat|therap|chemo|surg)"
        + @"|\b(days|weeks|months|years) (to|until)\b|residual (cancer|disease|tumou?r)|regression grade|miller payne"
        + @"|last (contact|seen|visit|known|alive)"
        + @"|^(tumou?r|cancer|disease) status\z|neoplasm (cancer )?status|new tumou?r"
        + @"|sataloff|chevallier|cycles (completed|received|given)|(completed|received) cycles"
        + @"|chemo ?(sensitiv|resist)|(disease|metastasis) free"
        + @"|verstorben|\btod|gestorben|(\u00fc|ue)berleb|rezidiv|verlauf|ansprechen|regressionsgrad")]
    private static partial Regex Later();
}
