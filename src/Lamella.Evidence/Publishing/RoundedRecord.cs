using System.Text.Json.Nodes;

namespace Lamella.Evidence;

/// <summary>
/// Rounds the figures of a pooled study's public record as its report prints them. All digits of an exact AUC are a fraction, which can
/// be solved for the patients and outcomes of a withheld hospital.
/// </summary>
internal static class RoundedRecord
{
    /// <summary>Times and cut-offs are chosen, and not measured. The passport carries the cut-offs.</summary>
    private static readonly string[] Unrounded = ["time", "riskCuts"];

    public static ReportFindings Round(ReportFindings record)
    {
        var root = JsonSerializer.SerializeToNode(record, ResultsFile.Options)!;
        RoundBelow(root);
        return ResultsFile.Parse<ReportFindings>(ReportFindings.FileName, JsonSerializer.SerializeToUtf8Bytes(root));
    }

    /// <summary>Keeps three decimals, and three digits of a smaller number.</summary>
    public static double Round(double value) => double.Parse(value.ToString(Math.Abs(value) < 0.01 ? "G3" : "F3"));

    private static void RoundBelow(JsonNode? node)
    {
        if (node is JsonValue number && number.GetValueKind() == JsonValueKind.Number && !double.IsInteger((double)number))
            node.ReplaceWith(Round((double)number));

        List<JsonNode?> children = node switch
        {
            JsonObject members => [.. members.Where(member => !Unrounded.Contains(member.Key)).Select(member => member.Value)],
            JsonArray items => [.. items],
            _ => [],
        };
        children.ForEach(RoundBelow);
    }
}
