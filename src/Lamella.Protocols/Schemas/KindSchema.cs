using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>One of a closed family of groups, told apart by the key <c>kind</c>.</summary>
/// <param name="members">The members of the family.</param>
internal sealed class KindSchema(params (string Kind, string Description, Field[] Fields)[] members) : SchemaNode
{
    public override string Allowed => $"a group with kind: {Kinds}";

    /// <summary>Gets the members that only the protocols in finished results may have, by their kind.</summary>
    public Dictionary<string, RetiredKey> Retired { get; } = [];

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Kind != NodeKind.Map)
        {
            Refuse(node, path, faults);
            return;
        }

        var at = DocumentPath.Join(path, "kind");
        if (node["kind"] is not { } kind)
        {
            faults.Add(node, at, "'kind' is missing.", $"Allowed: {Kinds}.");
            return;
        }

        if (Retired.TryGetValue(kind.Raw, out var retired))
            faults.AddRetired(kind, at, retired.Name, retired.Remedy);

        var member = Array.FindIndex(members, m => m.Kind == kind.Text);
        if (member < 0)
            faults.Add(kind, at, $"{Describe(kind)} does not fit.{Spelling.Suggest(kind.Raw, OfferedKinds)}", $"Allowed: {Kinds}.");
        else
            GroupOf(member).Check(node, path, faults);
    }

    public override JsonNode Json(DocumentNode node) => GroupOf(Array.FindIndex(members, m => m.Kind == node["kind"]!.Text)).Json(node);

    public override JsonObject Schema() => new() { ["anyOf"] = new JsonArray([.. OfferedKinds.Select(MemberSchema)]) };

    private IEnumerable<string> OfferedKinds => members.Select(m => m.Kind).Except(Retired.Keys);

    private string Kinds => string.Join(", ", OfferedKinds);

    private GroupSchema GroupOf(int member) =>
        new([new Field("kind", new ChoiceSchema(members[member].Kind), members[member].Description, Required: true),
            .. members[member].Fields]);

    private JsonObject MemberSchema(string kind)
    {
        var member = Array.FindIndex(members, m => m.Kind == kind);
        var schema = GroupOf(member).Schema();
        schema["description"] = members[member].Description;
        return schema;
    }
}
