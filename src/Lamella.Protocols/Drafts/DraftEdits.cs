namespace Lamella.Protocols;

/// <summary>A file of a draft, and what a person has made of it.</summary>
internal sealed record DraftEdits(string Drafted, string Edited)
{
    /// <summary>The sections of a map whose keys are variables.</summary>
    public static readonly string[] KeysByVariable = ["columns", "codes", "missingIn", "times", "convert", "always"];

    /// <summary>Gets whether more than remarks and layout differ.</summary>
    public bool HasChanges => !DocumentMerge.AreSame(Read(Drafted), Read(Edited));

    /// <summary>Gets a new draft of the protocol with the same edits.</summary>
    /// <inheritdoc cref="DocumentMerge" path="/param"/>
    public string ApplyToProtocol(string draft, IReadOnlyCollection<string> replaced) => Write(Merge(draft, replaced), draft);

    /// <summary>Gets a new draft of a map with the edits that are about the variables of its protocol.</summary>
    /// <inheritdoc cref="DocumentMerge" path="/param"/>
    public string ApplyToMap(string draft, string protocol, IReadOnlyCollection<string> replaced)
    {
        var merged = Merge(draft, replaced);
        if (merged is null || Read(protocol)?["dictionary"] is not { } dictionary)
            return Write(merged, draft);

        var names = dictionary.Elements.SelectMany(entry => (entry["name"] ?? entry["names"])?.Texts ?? []).Append(Stains.Column).ToList();
        var own = Read(draft)!;
        foreach (var key in KeysByVariable)
            merged[key]?.Entries.RemoveAll(entry => !names.Contains(entry.Key) && own[key]?[entry.Key] is null);
        return Write(merged, draft);
    }

    private static DocumentNode? Read(string text) => YamlDocumentReader.Read(text, new FaultList());

    /// <returns>Null if the edited text is no YAML, which its reader then reports.</returns>
    private DocumentNode? Merge(string draft, IReadOnlyCollection<string> replaced) =>
        Read(Edited) is { Kind: NodeKind.Map } edited ? new DocumentMerge(replaced).Merge(Read(Drafted), edited, Read(draft)) : null;

    private string Write(DocumentNode? merged, string draft)
    {
        if (Edited == Drafted)
            return draft;
        if (merged is null || DocumentMerge.AreSame(merged, Read(Edited)))
            return Edited;
        return DocumentMerge.AreSame(merged, Read(draft)) ? draft : DocumentText.Write(merged, draft, Edited);
    }
}
