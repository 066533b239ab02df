using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>
/// Recognises codes that are steps of a scale, such as stages and grades. A stored model must get the codes that it was trained on, so a
/// change of these rules needs a new protocol key.
/// </summary>
internal static partial class CodeOrder
{
    /// <summary>A letter divides a step, as in IIIB, so it moves a code much less than a step does.</summary>
    private const double Substep = 0.01;

    private static readonly string[] Numerals = ["is", "i", "ii", "iii", "iv", "v"];

    private static readonly string[][] Words =
    [
        ["none", "absent", "negative", "very low", "ta", "pta"],
        ["low", "mild", "weak", "well", "small", "early"],
        ["intermediate", "medium", "middle", "moderate", "moderately"],
        ["high", "severe", "strong", "marked", "poor", "poorly", "large", "late", "advanced"],
        ["very high", "undifferentiated"],
    ];

    /// <summary>Gets a code's place on its scale; null if it names no step, like "ductal" or "TX".</summary>
    public static double? FindPlace(string code)
    {
        var text = AroundStep().Replace(code.ToLowerInvariant().Replace('_', ' '), "");
        var ofWord = Array.FindIndex(Words, words => words.Contains(text));
        if (ofWord >= 0)
            return ofWord;
        if (GleasonPatterns().IsMatch(text))
        {
            // The sum is the score, and 4+3 is worse than 3+4.
            var primary = text[0] - '0';
            var secondary = text[^1] - '0';
            return primary + secondary + (Substep * primary);
        }

        if (Step().Match(text) is not { Success: true } match)
            return null;

        var step = match.Groups["step"].Value;
        double place = char.IsAsciiDigit(step[0]) ? double.Parse(step, CultureInfo.InvariantCulture) : Array.IndexOf(Numerals, step);
        if (match.Groups["letter"].Value is [var letter])
            place += Substep * (letter - 'a' + 1);
        if (match.Groups["part"].Value is [var part])
            place += Substep * (part - '0') / 10;
        return text[0] is '<' or '\u2264' ? place - Substep : place;
    }

    [GeneratedRegex(@"^((ajcc|figo|who|ecog|grad[eo]?|grau|group|stage|stadium|gleason|isup|score|class|rcb|trg)[ -]?)+"
        + @"|^y?[cp]?[tnmg](?=[0-9]|is\z)|[ -](grade|risk|differentiated)\z")]
    private static partial Regex AroundStep();

    [GeneratedRegex(@"^[1-5] ?\+ ?[1-5]\z")]
    private static partial Regex GleasonPatterns();

    // Such as 2, 1b, IIIC1, 3+, 40-49 or <2.5 cm.
    [GeneratedRegex(@"^[<>=\u2264\u2265 ]*(?<step>[0-9]{1,3}(\.[0-9]+)?|is|i{1,3}|iv|v) ?"
        + @"((?<letter>[a-d])(?<part>[0-9])?|mic?|[-+\u2013].*|%|[cm]m|years?)?\z")]
    private static partial Regex Step();
}
