using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <param name="item">SchemaNode of each element.</param>
/// <param name="min">Minimum number of elements.</param>
/// <param name="max">Maximum number of elements.</param>
internal sealed class ListSchema(SchemaNode item, int min = 0, int max = 100_000) : SchemaNode
{
    public override string Allowed => min > 0 ? $"a list of at least {min}" : "a list";

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Kind != NodeKind.List)
        {
            Refuse(node, path, faults);
            return;
        }

        if (node.Elements.Count < min || node.Elements.Count > max)
            faults.Add(node, path, $"The list has {node.Elements.Count} elements.", $"Allowed: {min} to {max}.");
        for (var i = 0; i < node.Elements.Count; i++)
            item.Check(node.Elements[i], $"{path}[{i}]", faults);
    }

    public override JsonNode Json(DocumentNode node) =>
        new JsonArray([.. (node.Kind == NodeKind.List ? node.Elements : [node]).Select(item.Json)]);

    public override JsonObject Schema()
    {
        var schema = new JsonObject { ["type"] = "array", ["items"] = item.Schema() };
        if (min > 0)
            schema["minItems"] = min;
        return schema;
    }
}
