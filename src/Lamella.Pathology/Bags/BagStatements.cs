using PureHDF;

namespace Lamella.Pathology;

/// <summary>Reads what another program says of a bag, as texts by name: HDF5 attributes, and slide2vec's file beside the bag.</summary>
internal static class BagStatements
{
    private const string SidecarEnding = ".meta.json";
    private const int MaxSidecarBytes = 1 << 20;

    /// <summary>Reads the single values of NAME.meta.json; none without that file. Nested names are joined by dots.</summary>
    /// <returns>Null if the file is unreadable.</returns>
    public static Dictionary<string, string>? ReadSidecar(string bag)
    {
        var statements = new Dictionary<string, string>();
        var file = new FileInfo(Path.ChangeExtension(bag, SidecarEnding));
        if (!file.Exists)
            return statements;
        if (file.Length is 0 or > MaxSidecarBytes)
            return null;
        try
        {
            using var document = JsonDocument.Parse(File.ReadAllText(file.FullName));
            AddMembers(statements, "", document.RootElement);
            return statements;
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Reads the attributes that are a single text or number.</summary>
    public static IEnumerable<KeyValuePair<string, string>> ReadAttributes(IH5Object owner)
    {
        foreach (var attribute in owner.Attributes())
        {
            if (attribute.Space.Type is H5DataspaceType.Null || attribute.Space.Dimensions.Any(side => side != 1))
                continue;

            // Python stores a boolean as an enumeration of one byte.
            var number = attribute.Type is { Class: H5DataTypeClass.Enumerated, Size: 1 }
                ? attribute.Read<byte[]>()[0]
                : BagAttributes.Number(owner, attribute.Name);
            var text = number?.ToString(CultureInfo.InvariantCulture) ?? BagAttributes.Text(owner, attribute.Name);
            if (text.Length > 0)
                yield return KeyValuePair.Create(attribute.Name, text);
        }
    }

    /// <summary>Gets the number in a statement; null if it is missing or another text.</summary>
    public static double? ToNumber(string? text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number) ? number : null;

    private static void AddMembers(Dictionary<string, string> statements, string prefix, JsonElement group)
    {
        foreach (var member in group.EnumerateObject())
        {
            if (member.Value.ValueKind is JsonValueKind.Object)
                AddMembers(statements, $"{prefix}{member.Name}.", member.Value);
            else if (member.Value.ValueKind is not (JsonValueKind.Array or JsonValueKind.Null))
                statements[prefix + member.Name] = member.Value.ToString();
        }
    }
}
