using System.Text.Json.Nodes;

namespace Lamella.Protocols.Tests;

/// <summary>The pages that list the keys of protocols, policies and maps follow from the schemas that check these files.</summary>
public sealed class KeyPageTests
{
    /// <summary>The first key with each group of keys; a later one refers to it.</summary>
    private readonly Dictionary<string, string> listed = [];

    [Fact]
    public void The_reference_has_every_key_of_a_protocol() => Compare("protocol-keys.md", JsonNode.Parse(ProtocolSchema.Generate())!);

    [Fact]
    public void The_reference_has_every_key_of_a_policy() => Compare("policy-keys.md", PolicySchema.Root.Schema());

    [Fact]
    public void The_reference_has_every_key_of_a_map() => Compare("map-keys.md", MapSchema.Root.Schema());

    /// <summary>Gets the groups of keys that a value can be, or can be a list of.</summary>
    private static List<JsonNode> GroupsOf(JsonNode? node) => node is not JsonObject ? [] : node["properties"] is not null ? [node]
        : [.. (node["anyOf"]?.AsArray().AsEnumerable() ?? [node["items"], node["additionalProperties"]]).SelectMany(GroupsOf)];

    private static string DescribeValue(JsonNode node) => $"{node["type"]}" switch
    {
        _ when node["enum"] is JsonArray values => string.Join(", ", values.Select(value => $"`{value}`")),
        "object" => "keys",
        "array" => $"list ({DescribeValue(node["items"]!)})",
        "boolean" => "`true`, `false`",
        "integer" => $"whole number {DescribeRange(node)}",
        "number" => $"number {DescribeRange(node)}",
        _ => node["anyOf"] is JsonArray forms ? string.Join(" or ", forms.Select(form => DescribeValue(form!)).Distinct()) : "text",
    };

    private static string DescribeRange(JsonNode node) => (node["minimum"] is { } min ? $"from {min}" : $"above {node["exclusiveMinimum"]}")
        + (node["maximum"] is not { } max ? $" to below {node["exclusiveMaximum"]}"
            : $"{max}" == $"{long.MaxValue}" ? "" : $" up to {max}");

    private void Compare(string page, JsonNode schema)
    {
        var keys = schema["properties"]!.AsObject().Select(key => (key.Key, Rows: Describe(key.Key, key.Value!, "").ToList())).ToList();
        var table = GeneratedPage.Table("key", "value", "meaning");
        GeneratedPage.Compare(page,
        [
            .. table, .. keys.Select(key => key.Rows[0]),
            .. keys.Where(key => key.Rows.Count > 1).SelectMany(key => table.Prepend($"\n## {key.Key}").Concat(key.Rows.Skip(1))),
        ]);
    }

    private IEnumerable<string> Describe(string path, JsonNode node, string kinds)
    {
        var groups = GroupsOf(node);
        var content = string.Concat(groups.Select(group => group["properties"]!.ToJsonString()));
        var earlier = groups.Count == 0 || listed.TryAdd(content, path) ? "" : $" It has the keys of `{listed[content]}`.";
        var isRequired = node.Parent!.Parent!["required"]?.AsArray().Any(name => $"{name}" == node.GetPropertyName()) is true;
        var children =
            from parent in earlier.Length == 0 ? groups : []
            from key in parent["properties"]!.AsObject()
            group (Node: key.Value!, Kind: parent["properties"]!["kind"]?["enum"]?[0]) by (key.Key, key.Value!.ToJsonString()) into same
            let only = same.Key.Key == "kind" || same.Count() == groups.Count || same.First().Kind is null ? ""
                : $" Only for {string.Join(", ", same.Select(s => $"`{s.Kind}`"))}."
            from row in Describe($"{path}.{same.Key.Key}", same.First().Node, only)
            select row;
        return children.Prepend(
            GeneratedPage.Row($"`{path}`{(isRequired ? "\\*" : "")}", DescribeValue(node), $"{node["description"]}{kinds}{earlier}"));
    }
}
