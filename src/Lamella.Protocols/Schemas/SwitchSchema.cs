using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>On or off, also written as true or false.</summary>
internal sealed class SwitchSchema : SchemaNode
{
    public override string Allowed => "on or off";

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node is { Flag: null, Text: not ("on" or "off") })
            Refuse(node, path, faults);
    }

    public override JsonNode? Json(DocumentNode node) => node.Flag ?? node.Text == "on";

    public override JsonObject Schema() => new() { ["enum"] = new JsonArray("on", "off", true, false) };
}
