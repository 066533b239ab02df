using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>A single value of one shape, or something longer of another: <c>clinical: all</c> or <c>clinical: [age, grade]</c>.</summary>
/// <param name="longer">SchemaNode of a list or group.</param>
internal sealed class EitherSchema(SchemaNode single, SchemaNode longer) : SchemaNode
{
    public override string Allowed => $"{single.Allowed}, or {longer.Allowed}";

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.IsNull)
            Refuse(node, path, faults);
        else
            (node.Kind == NodeKind.Scalar ? single : longer).Check(node, path, faults);
    }

    public override JsonNode? Json(DocumentNode node) => longer.Json(node);

    public override JsonObject Schema() => new() { ["anyOf"] = new JsonArray(single.Schema(), longer.Schema()) };
}
