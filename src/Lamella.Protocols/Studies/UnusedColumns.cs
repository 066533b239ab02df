namespace Lamella.Protocols;

/// <summary>
/// Lets command-line settings use the columns that a draft has only as comments. Up to 0.5.0 these were in the dictionary, so scripts
/// name them, and count them in an index. A column that no setting uses stays out of the protocol.
/// </summary>
internal static class UnusedColumns
{
    /// <summary>What the remark behind such a column begins with.</summary>
    public const string Mark = "not used: ";

    /// <summary>Puts the columns into the dictionary, each at its place.</summary>
    /// <returns>Their entries.</returns>
    public static List<DocumentNode> Insert(DocumentNode root, string text)
    {
        if (root["dictionary"] is not { Kind: NodeKind.List } dictionary)
            return [];

        var declared = new DictionaryView(root, new FaultList());
        var columns = Read(text).Where(column => column["name"]?.Text is { } name && !declared.Has(name)).ToList();
        foreach (var column in columns)
            dictionary.Elements.Insert(dictionary.Elements.Count(entry => entry.Line < column.Line), column);
        return columns;
    }

    /// <summary>Removes the inserted columns that the settings have neither changed nor named.</summary>
    public static void RemoveUntouched(DocumentNode root, List<DocumentNode> columns)
    {
        var sections = UsedVariables.Sections.Select(key => root[key]).OfType<DocumentNode>();
        var named = sections.SelectMany(ListSettings).Select(node => node.Text).ToHashSet();
        foreach (var column in columns)
        {
            if (!ListSettings(column).Any() && !named.Contains(column["name"]!.Text))
                root["dictionary"]?.Elements.Remove(column);
        }
    }

    private static IEnumerable<DocumentNode> Read(string text)
    {
        foreach (var (index, line) in text.Split('\n').Index())
        {
            if (!line.TrimStart().StartsWith("# - {", StringComparison.Ordinal) || !line.Contains($"# {Mark}", StringComparison.Ordinal))
                continue;

            // Empty lines before the entry give its errors the line of the file. A damaged comment is only a comment.
            var entry = new string('\n', index) + line[line.IndexOf('{')..];
            if (YamlDocumentReader.Read(entry, new FaultList()) is { } column)
                yield return column;
        }
    }

    private static IEnumerable<DocumentNode> ListSettings(DocumentNode node)
    {
        var below = node.Elements.Concat(node.Entries.Select(entry => entry.Value)).SelectMany(ListSettings);
        return node.IsSetting ? below.Append(node) : below;
    }
}
