using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>A closed group of keys. An unknown key is a fault that names the nearest known one.</summary>
/// <param name="fields">The keys.</param>
internal sealed class GroupSchema(params Field[] fields) : SchemaNode
{
    private readonly Field[] offered = Array.FindAll(fields, field => field.Schema is not RetiredSchema);

    public override string Allowed => "a group of the keys " + string.Join(", ", offered.Select(f => f.Name));

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Kind != NodeKind.Map)
        {
            Refuse(node, path, faults);
            return;
        }

        foreach (var entry in node.Entries)
        {
            var at = DocumentPath.Join(path, entry.Key);
            if (Array.Find(fields, f => f.Name == entry.Key) is { } field)
                CheckValue(field, entry, at, faults);
            else
                faults.Add(entry.Line, at, $"'{entry.Key}' is not known here.{Spelling.Suggest(entry.Key, offered.Select(f => f.Name))}",
                    $"Allowed: {string.Join(", ", offered.Select(f => f.Name))}.");
        }

        foreach (var field in fields.Where(f => f.Required && !node.Entries.Exists(e => e.Key == f.Name) && node[f.Unless ?? ""] is null))
            faults.Add(node, DocumentPath.Join(path, field.Name), $"'{field.Name}' is missing.", $"Allowed: {field.Schema.Allowed}.");
    }

    public override JsonNode Json(DocumentNode node) =>
        new JsonObject(fields.Where(f => node[f.Name] is not null).Select(f => KeyValuePair.Create(f.Name, Json(node, f.Name))));

    /// <summary>Gets the value of one key as JSON; null when it is not given.</summary>
    public JsonNode? Json(DocumentNode node, string key) =>
        node[key] is { } value ? Array.Find(fields, f => f.Name == key)!.Schema.Json(value) : null;

    /// <summary>Gets some of its keys, for a file that shares them.</summary>
    public IEnumerable<Field> Pick(params string[] names) => fields.Where(f => names.Contains(f.Name));

    public override JsonObject Schema()
    {
        var properties = new JsonObject();
        foreach (var field in offered)
        {
            var schema = field.Schema.Schema();
            schema["description"] = field.Description;
            properties[field.Name] = schema;
        }

        var group = new JsonObject { ["type"] = "object", ["additionalProperties"] = false, ["properties"] = properties };
        var required = fields.Where(f => f is { Required: true, Unless: null }).Select(f => (JsonNode)f.Name).ToArray();
        if (required.Length > 0)
            group["required"] = new JsonArray(required);
        if (fields.Where(f => f.Unless is not null).GroupBy(f => f.Unless!, f => (JsonNode)f.Name).SingleOrDefault() is { } replaced)
            group["anyOf"] = new JsonArray(new JsonObject { ["required"] = new JsonArray([.. replaced]) },
                new JsonObject { ["required"] = new JsonArray((JsonNode)replaced.Key) });
        return group;
    }

    /// <summary>An optional key may be left empty, which is the same as leaving it out.</summary>
    private static void CheckValue(Field field, DocumentEntry entry, string path, FaultList faults)
    {
        if (!entry.Value.IsNull)
            field.Schema.Check(entry.Value, path, faults);
        else if (field.Required)
            faults.Add(entry.Line, path, $"'{field.Name}' is empty.", $"Allowed: {field.Schema.Allowed}.");
    }
}
