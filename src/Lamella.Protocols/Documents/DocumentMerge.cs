namespace Lamella.Protocols;

/// <summary>Carries a person's edits of one draft over to another draft. Where both have changed the same value, her edit counts.</summary>
/// <param name="replaced">The places at which the new draft counts, such as <c>inputs.clinical</c> or <c>include.grade</c>.</param>
internal sealed class DocumentMerge(IReadOnlyCollection<string> replaced)
{
    /// <summary>The keys by which the elements of a list are known.</summary>
    private static readonly string[] NamingKeys = ["name", "id", "variable"];

    public static bool AreSame(DocumentNode? one, DocumentNode? other)
    {
        if (one is null || other is null)
            return one == other;
        if (one.Kind != other.Kind || one.Raw != other.Raw)
            return false;
        if (one.Entries.Count != other.Entries.Count || one.Elements.Count != other.Elements.Count)
            return false;
        return one.Entries.TrueForAll(entry => AreSame(one[entry.Key], other[entry.Key]))
            && one.Elements.Zip(other.Elements, AreSame).All(isSame => isSame);
    }

    /// <param name="before">The draft that was edited.</param>
    /// <param name="drafted">The new draft.</param>
    /// <returns>Null if nothing remains.</returns>
    public DocumentNode? Merge(DocumentNode? before, DocumentNode? edited, DocumentNode? drafted, string path = "")
    {
        if (AreSame(before, edited) || replaced.Contains(path, StringComparer.OrdinalIgnoreCase))
            return drafted;
        if (edited is null || AreSame(before, drafted))
            return edited;

        // Numbers, such as thresholds, make sense only together.
        var isWhole = edited.Kind == NodeKind.Scalar || edited.Elements.Exists(element => element.Number is not null);
        var isNamed = NamingKeys.Any(key => edited[key]?.Text is not null);
        if (drafted is null && (isWhole || isNamed))
            return null;
        if (isWhole || (drafted is not null && drafted.Kind != edited.Kind))
            return edited;
        return MergeParts(ListParts(before), edited, ListParts(drafted), path);
    }

    private static OrderedDictionary<string, DocumentNode> ListParts(DocumentNode? node)
    {
        var parts = new OrderedDictionary<string, DocumentNode>();
        foreach (var entry in node?.Entries ?? [])
            parts[entry.Key] = entry.Value;
        foreach (var (place, element) in (node?.Elements ?? []).Index())
        {
            var name = element.Text ?? NamingKeys.Select(key => element[key]?.Text).OfType<string>().FirstOrDefault();
            if (name is null || !parts.TryAdd(name, element))
                parts[$"[{place}]"] = element;
        }

        return parts;
    }

    private DocumentNode? MergeParts(OrderedDictionary<string, DocumentNode> before, DocumentNode edited,
        OrderedDictionary<string, DocumentNode> drafted, string path)
    {
        var own = ListParts(edited);
        var merged = new DocumentNode { Kind = edited.Kind, Line = 0 };
        foreach (var key in drafted.Keys.Union(own.Keys))
        {
            var place = DocumentPath.Join(path, key);
            if (Merge(before.GetValueOrDefault(key), own.GetValueOrDefault(key), drafted.GetValueOrDefault(key), place) is not { } part)
                continue;
            if (edited.Kind == NodeKind.Map)
                merged.Entries.Add(new DocumentEntry(key, Line: 0, part));
            else
                merged.Elements.Add(part);
        }

        return drafted.Count == 0 && merged.Entries.Count + merged.Elements.Count == 0 ? null : merged;
    }
}
