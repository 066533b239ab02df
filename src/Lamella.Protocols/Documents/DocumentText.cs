namespace Lamella.Protocols;

/// <summary>Writes a document as YAML. A section that one of some texts has in the same way keeps its remarks from there.</summary>
internal static class DocumentText
{
    /// <param name="sources">The texts, the preferred one first.</param>
    public static string Write(DocumentNode root, params string[] sources)
    {
        var known = sources.SelectMany(ListSections).ToList();
        var text = new StringBuilder();
        foreach (var entry in root.Entries)
        {
            var same = known.Find(section => section.Entry.Key == entry.Key && DocumentMerge.AreSame(section.Entry.Value, entry.Value));
            text.Append(same?.Text ?? WriteSection(entry));
        }

        return text.ToString();
    }

    /// <summary>Lists the keys that begin a line, each with the lines up to the next one.</summary>
    private static IEnumerable<Section> ListSections(string text)
    {
        var lines = text.ReplaceLineEndings("\n").TrimEnd().Split('\n');
        var entries = YamlDocumentReader.Read(text, new FaultList())?.Entries ?? [];
        foreach (var (place, entry) in entries.Index())
        {
            var end = place + 1 < entries.Count ? entries[place + 1].Line - 1 : lines.Length;
            if (lines[entry.Line - 1].StartsWith($"{entry.Key}:", StringComparison.Ordinal))
                yield return new Section(entry, string.Join('\n', lines[(entry.Line - 1)..end]) + "\n");
        }
    }

    private static string WriteSection(DocumentEntry entry)
    {
        var key = YamlText.Of(entry.Key);
        if (entry.Value.Elements is not [{ Kind: NodeKind.Map }, ..])
            return $"{key}: {WriteInLine(entry.Value)}\n";
        return $"{key}:\n{string.Concat(entry.Value.Elements.Select(element => $"  - {WriteInLine(element)}\n"))}";
    }

    private static string WriteInLine(DocumentNode node) => node switch
    {
        { Kind: NodeKind.Map } => YamlText.MapOf([.. node.Entries.Select(own => $"{YamlText.Of(own.Key)}: {WriteInLine(own.Value)}")]),
        { Kind: NodeKind.List } => $"[{string.Join(", ", node.Elements.Select(WriteInLine))}]",
        { Quoted: true } => YamlText.Quote(node.Raw),
        { IsNull: true } => "null",
        { Number: not null } => node.Raw,
        _ => YamlText.Of(node.Raw),
    };

    private sealed record Section(DocumentEntry Entry, string Text);
}
