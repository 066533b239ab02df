namespace Lamella.Protocols;

/// <summary>Reads YAML or JSON; text that starts with a brace is JSON.</summary>
internal static class DocumentReader
{
    /// <summary>Maximum length of a text that is read; a protocol is a few pages.</summary>
    public const int MaxCharacters = 4_000_000;

    /// <summary>Deepest nesting that is read.</summary>
    public const int MaxDepth = 40;

    /// <summary>
    /// The document's root map, or null when the text is not a document of keys and values (said in <paramref name="faults"/>).
    /// </summary>
    public static DocumentNode? Read(string text, string source, FaultList faults)
    {
        if (text.Length > MaxCharacters)
        {
            faults.Add(1, "", "The file is too long.", $"At most {MaxCharacters} characters are read.");
            return null;
        }

        var root = IsJson(text) ? JsonDocumentReader.Read(text, faults) : YamlDocumentReader.Read(text, faults);
        if (root is null)
            return null;
        if (root.Kind == NodeKind.Map)
            return WithoutVersion(root, source);
        if (faults.Count == 0)
            faults.Add(root, "", "The file holds no keys and values.", "Write 'key: value' lines.");
        return null;
    }

    public static bool IsJson(string text) => text.AsSpan().TrimStart("\uFEFF \t\r\n").StartsWith("{");

    private static DocumentNode WithoutVersion(DocumentNode root, string source)
    {
        if (root[FormatVersion.Key]?.Integer is { } version)
        {
            FormatVersion.Require(source, version);
            root.Entries.RemoveAll(entry => entry.Key == FormatVersion.Key);
        }

        return root;
    }
}
