using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>Keys of the author's own choice, values of one shape.</summary>
/// <param name="words">What a key and its value are, for people.</param>
internal sealed class DictionarySchema(SchemaNode value, string words) : SchemaNode
{
    public override string Allowed => words;

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Kind != NodeKind.Map)
        {
            Refuse(node, path, faults);
            return;
        }

        foreach (var entry in node.Entries)
            value.Check(entry.Value, DocumentPath.Join(path, entry.Key), faults);
    }

    public override JsonNode Json(DocumentNode node) =>
        new JsonObject(node.Entries.Select(e => KeyValuePair.Create(e.Key, value.Json(e.Value))));

    public override JsonObject Schema() => new() { ["type"] = "object", ["additionalProperties"] = value.Schema() };
}
