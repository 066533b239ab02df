using System.Text.Json.Nodes;

namespace Lamella.Evidence;

/// <summary>
/// Rounds the figures of a local study's public record as its report prints them. All digits of an exact AUC are a fraction, which can
/// be solved for the patients and outcomes of a withheld hospital.
/// </summary>
internal static class RoundedRecord
{
    /// <summary>Times and cut-offs are chosen, and not measured. The passport carries the cut-offs.</summary>
    private static readonly string[] Unrounded = ["time", "riskCuts", "factor", "shifts"];

    /// <summary>These are printed with two decimals, beside their counts. Rounded twice, 5 of 11 would be 0.46.</summary>
    private static readonly string[] Rates = ["sensitivity", "specificity", "positivePredictiveValue", "negativePredictiveValue"];

    public static ReportFindings Round(ReportFindings record)
    {
        var root = JsonSerializer.SerializeToNode(record, ResultsFile.Options)!;
        RoundBelow(root, Round);
        return ResultsFile.Parse<ReportFindings>(ReportFindings.FileName, JsonSerializer.SerializeToUtf8Bytes(root));
    }

    /// <summary>Keeps three decimals, and three digits of a smaller number.</summary>
    public static double Round(double value) => double.Parse(value.ToString(Math.Abs(value) < 0.01 ? "G3" : "F3"));

    private static double RoundRate(double rate) => double.Parse($"{rate:0.00}");

    private static void RoundBelow(JsonNode? node, Func<double, double> round)
    {
        switch (node)
        {
            case JsonValue number when number.GetValueKind() == JsonValueKind.Number && !double.IsInteger((double)number):
                number.ReplaceWith(round((double)number));
                break;
            case JsonArray items:
                foreach (var item in items.ToList())
                    RoundBelow(item, round);
                break;
            case JsonObject members:
                foreach (var (key, member) in members.Where(member => !Unrounded.Contains(member.Key)).ToList())
                    RoundBelow(member, Rates.Contains(key) ? RoundRate : round);
                break;
        }
    }
}
