namespace Lamella.Protocols;

/// <summary>Reads a site's map from YAML or JSON, with every fault at once.</summary>
internal static class MapReader
{
    public static MapReading Read(string text, string source = "the map")
    {
        var faults = new FaultList();
        if (DocumentReader.Read(text, source, faults) is not { } root)
            return new MapReading(null, faults.Sorted());
        // Maps of releases up to 0.6.0 may have this key, which chose the rule that now always applies.
        root.Entries.RemoveAll(entry => entry.Key == "matchNames");
        MapSchema.Root.Check(root, "", faults);
        Check(root, faults);
        return faults.Count > 0 ? new MapReading(null, faults.Sorted()) : new MapReading(Build(root), []);
    }

    /// <summary>Reads a map from a file, or throws with all its faults.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>, <see cref="ErrorCodes.MapInvalid"/>.</exception>
    public static SiteMap ReadOrThrow(string path) => ParseOrThrow(TextOf(path), path);

    /// <summary>A map's file as text.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>.</exception>
    public static string TextOf(string path) => SourceFile.ReadText(path, "site map", ErrorCodes.MapInvalid);

    /// <summary>Reads a map from the text of a file, or throws with all its faults.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.MapInvalid"/>.</exception>
    public static SiteMap ParseOrThrow(string text, string path)
    {
        var reading = Read(text, path);
        return reading.Map ?? throw SourceFile.Invalid(ErrorCodes.MapInvalid, path, reading.Faults);
    }

    /// <summary>Gets a map with all paths in full.</summary>
    /// <param name="folder">The folder to which its paths are relative.</param>
    public static SiteMap WithFullPaths(SiteMap map, string folder) => WithPaths(map, path => Path.GetFullPath(path, folder));

    private static SiteMap Build(DocumentNode root)
    {
        var map = MapSchema.Root.Json(root);
        foreach (var table in map["tables"]!.AsArray().Where(t => (string?)t!["separator"] == "tab"))
            table!["separator"] = "\t";
        if (map["declaredContract"] is { } contract)
            contract["declared"] = true;
        return WithPaths(ProtocolEncoding.Decode<SiteMap>(map), path => path.Replace('\\', '/'));
    }

    public static SiteMap WithPaths(SiteMap map, Func<string, string> change) => map with
    {
        Tables = [.. map.Tables.Select(t => t with { File = change(t.File) })],
        Slides = map.Slides is { } slides ? slides with { File = change(slides.File) } : null,
        Bags = map.Bags.Length > 0 ? change(map.Bags) : "",
    };

    /// <summary>Adds every fault between keys.</summary>
    private static void Check(DocumentNode root, FaultList faults)
    {
        if (root["limit"] is { } limit && limit["positives"] is { Integer: { } positives } node && positives > limit["train"]?.Integer)
            faults.Add(node, "limit.positives", $"{positives} positives of {limit["train"]!.Integer} patients are asked for.",
                $"Allowed: 0 to {limit["train"]!.Integer}.");
        if (root["declaredContract"]?["encoderSha256"] is { } encoder && encoder.Texts.Contains(FeatureContract.EncoderToName))
            faults.Add(encoder, "declaredContract.encoderSha256", "The encoder of the bags is not named.",
                "Allowed: its name and version, or the SHA-256 of its file; the same at every hospital.");
        foreach (var (i, table) in (root["tables"]?.Elements ?? []).Index())
        {
            if (table["encoding"] is { Text: { } name } encoding && !IsKnownEncoding(name))
                faults.Add(encoding, $"tables[{i}].encoding", $"The encoding '{name}' is unknown.",
                    "Allowed: a name such as utf-8, windows-1252, windows-1250, shift_jis, gb18030 or euc-kr.");
        }

        if (root["split"] is not { } split)
            return;
        foreach (var both in (split["train"]?.Texts ?? []).Intersect(split["test"]?.Texts ?? []))
            faults.Add(split["test"]!, "split.test", $"'{both}' stands for train and for test.", "Allowed: one of the two.");
    }

    private static bool IsKnownEncoding(string name)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        try
        {
            _ = Encoding.GetEncoding(name);
            return true;
        }
        catch (Exception fault) when (fault is ArgumentException or NotSupportedException)
        {
            return false;
        }
    }
}
