using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>True or false.</summary>
internal sealed class FlagSchema : SchemaNode
{
    public override string Allowed => "true or false";

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Flag is null)
            Refuse(node, path, faults);
    }

    public override JsonNode? Json(DocumentNode node) => node.Flag;

    public override JsonObject Schema() => new() { ["type"] = "boolean" };
}
