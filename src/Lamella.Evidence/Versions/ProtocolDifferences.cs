using System.Text.Json.Nodes;

namespace Lamella.Evidence;

/// <summary>Finds all keys at which protocols differ.</summary>
internal static class ProtocolDifferences
{
    /// <summary>Lists the keys as <c>--set</c> writes them, with the value of each protocol; null where it has none.</summary>
    public static List<(string Key, JsonNode?[] Values)> List(IEnumerable<StudyProtocol> protocols) =>
        Compare("", [.. protocols.Select(protocol => JsonNode.Parse(ProtocolEncoding.Encode(protocol)))]);

    private static List<(string Key, JsonNode?[] Values)> Compare(string path, JsonNode?[] nodes)
    {
        if (nodes.All(node => JsonNode.DeepEquals(node, nodes[0])))
            return [];

        var maps = nodes.Select(ToMap).OfType<JsonObject>().ToArray();
        if (maps.Length < nodes.Length)
            return [(path, nodes)];

        var keys = maps.SelectMany(map => map.Select(entry => entry.Key)).Distinct();
        var inner = keys.SelectMany(key => Compare($"{path}.{key}".TrimStart('.'), Array.ConvertAll(maps, map => map[key]))).ToList();

        // Lists with the same elements can still differ in their order.
        return inner.Count > 0 ? inner : [(path, nodes)];
    }

    /// <summary>Gets a group, or a list whose elements have distinct names, as a map.</summary>
    private static JsonObject? ToMap(JsonNode? node) => node switch
    {
        JsonObject map => map,
        JsonArray { Count: > 0 } list when list.Select(NameOf).OfType<string>().Distinct().Count() == list.Count =>
            new JsonObject(list.Select(e => KeyValuePair.Create(NameOf(e)!, e?.DeepClone()))),
        _ => null,
    };

    private static string? NameOf(JsonNode? element) => element is JsonObject group ? (string?)(group["id"] ?? group["name"]) : null;
}
