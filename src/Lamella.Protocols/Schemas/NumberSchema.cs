using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>A finite number within bounds.</summary>
/// <param name="min">Lower bound.</param>
/// <param name="max">Upper bound.</param>
/// <param name="isMinExclusive">True when the lower bound itself is not allowed.</param>
/// <param name="isMaxExclusive">True when the upper bound itself is not allowed.</param>
internal sealed class NumberSchema(double min, double max, bool isMinExclusive = false, bool isMaxExclusive = false) : SchemaNode
{
    public override string Allowed =>
        $"a number {(isMinExclusive ? "above" : "from")} {min:R} {(isMaxExclusive ? "to below" : "to")} {max:R}";

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Number is not { } value || value < min || value > max || (isMinExclusive && value <= min)
            || (isMaxExclusive && value >= max))
            Refuse(node, path, faults);
    }

    public override JsonNode? Json(DocumentNode node) => node.Number;

    public override JsonObject Schema() => new()
    {
        ["type"] = "number",
        [isMinExclusive ? "exclusiveMinimum" : "minimum"] = min,
        [isMaxExclusive ? "exclusiveMaximum" : "maximum"] = max,
    };
}
