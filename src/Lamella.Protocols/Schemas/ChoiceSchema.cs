using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>One of a closed set of words.</summary>
/// <param name="values">The words.</param>
internal sealed class ChoiceSchema(params string[] values) : SchemaNode
{
    public override string Allowed => string.Join(", ", values);

    /// <summary>Gets the further words that only the protocols in finished results may have.</summary>
    public Dictionary<string, RetiredKey> Retired { get; } = [];

    /// <summary>The words of an enum, spelled as in files.</summary>
    public static ChoiceSchema Of<T>()
        where T : struct, Enum => new([.. Enum.GetValues<T>().Select(WordOf)]);

    /// <summary>How a member of an enum is spelled in files.</summary>
    public static string WordOf<T>(T value)
        where T : struct, Enum => System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    public override void Check(DocumentNode node, string path, FaultList faults)
    {
        if (node.Text is not { } text)
            Refuse(node, path, faults);
        else if (Retired.TryGetValue(text, out var retired))
            faults.AddRetired(node, path, retired.Name, retired.Remedy);
        else if (!values.Contains(text))
            faults.Add(node, path, $"{Describe(node)} does not fit.{Spelling.Suggest(text, values)}", $"Allowed: {Allowed}.");
    }

    public override JsonObject Schema() => new() { ["enum"] = new JsonArray([.. values.Select(v => (JsonNode)v)]) };
}
