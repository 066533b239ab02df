using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>A whole number within bounds.</summary>
/// <param name="min">Lower bound.</param>
/// <param name="max">Upper bound.</param>
internal sealed class IntegerSchema(long min, long max) : SchemaNode
{
    public override string Allowed => $"a whole number from {min} to {max}";

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Integer is not { } value || value < min || value > max)
            Refuse(node, path, faults);
    }

    public override JsonNode? Json(DocumentNode node) => node.Integer;

    public override JsonObject Schema() => new() { ["type"] = "integer", ["minimum"] = min, ["maximum"] = max };
}
