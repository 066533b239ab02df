using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>A key that only the protocols in finished results may have. Editors and the reference do not show it.</summary>
/// <param name="stored">What such a protocol has there; null if the value is not read.</param>
/// <param name="remedy">What to change in a new protocol.</param>
internal sealed class RetiredSchema(SchemaNode? stored, string remedy) : SchemaNode
{
    public override string Allowed => stored?.Allowed ?? "";

    /// <summary>Declares a retired key of a group.</summary>
    public static Field Key(string name, SchemaNode? stored, string remedy) => new(name, new RetiredSchema(stored, remedy), "");

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (faults.AcceptsRetired)
            stored?.Check(node, path, faults);
        else
            faults.AddRetired(node, path, path[(path.LastIndexOf('.') + 1)..], remedy);
    }

    public override JsonNode? Json(DocumentNode node) => stored?.Json(node);

    public override JsonObject Schema() => [];
}
