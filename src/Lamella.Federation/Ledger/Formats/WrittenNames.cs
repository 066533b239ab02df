namespace Lamella.Federation;

/// <summary>
/// Lists the names in an event or protocol: each key after that of its parent (<c>split.seed</c>), and each text after its key
/// (<c>strategies.kind: lbfgs</c>). The parent of an event's own keys is the event's name.
/// </summary>
internal static class WrittenNames
{
    public static HashSet<string> OfEvent(ReadOnlyMemory<byte> body)
    {
        using var document = JsonDocument.Parse(body);
        var name = document.RootElement.GetProperty("event").GetString()!;
        HashSet<string> names = [name];
        Add(names, document.RootElement, name, name);
        return names;
    }

    public static HashSet<string> OfProtocol(string protocol)
    {
        using var document = JsonDocument.Parse(protocol);
        HashSet<string> names = [];
        Add(names, document.RootElement, "", "");
        if (names.Contains(OfValue("split.kind", "folds")) && !names.Contains("split.seed"))
            names.Add(FormatNames.FoldsWithoutSeed);
        return names;
    }

    public static string OfKey(string parent, string key) => parent.Length == 0 ? key : $"{parent}.{key}";

    public static string OfValue(string name, string value) => $"{name}: {value}";

    private static void Add(HashSet<string> names, JsonElement element, string key, string name)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                foreach (var property in element.EnumerateObject())
                {
                    var child = OfKey(key, property.Name);
                    names.Add(child);
                    Add(names, property.Value, property.Name, child);
                }

                break;
            case JsonValueKind.Array:
                foreach (var item in element.EnumerateArray())
                    Add(names, item, key, name);
                break;
            case JsonValueKind.String:
                names.Add(OfValue(name, element.GetString()!));
                break;
        }
    }
}
