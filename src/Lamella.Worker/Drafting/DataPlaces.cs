namespace Lamella.Worker;

/// <summary>Says where the files of a study on this computer are now. Its maps follow them, because a path identifies nothing.</summary>
/// <param name="Tables">The full paths of its table, and of the files that are joined to it.</param>
/// <param name="Features">The full path of its store or its folder of features; null if it reads none.</param>
internal sealed record DataPlaces(IReadOnlyList<string> Tables, string? Features)
{
    /// <summary>Gets the folder at which the paths of its maps start.</summary>
    public string Folder => StudyDrafter.FindCommonFolder(Features is null ? Tables : [.. Tables, Features]);

    /// <param name="request">A request with one table, and with paths in full.</param>
    public static DataPlaces Of(StudyDraftRequest request) =>
        new([.. request.Tables, .. request.Join.Where(File.Exists)], request.Bags is [var features] ? features : null);

    /// <summary>Corrects the paths of the maps in a folder.</summary>
    public void PointMapsIn(string folder)
    {
        foreach (var file in Directory.Exists(folder) ? Directory.GetFiles(folder, "*.map.yaml") : [])
        {
            var text = File.ReadAllText(file);
            var pointed = Point(text);
            if (pointed != text)
                DurableFile.ReplaceText(file, pointed);
        }
    }

    /// <summary>Corrects the paths in the text of a map, and leaves all else as it is.</summary>
    public string Point(string map)
    {
        if (YamlDocumentReader.Read(map, new FaultList()) is not { } root)
            return map;

        // A later place is replaced first, so that the earlier ones stay where they are.
        foreach (var (node, path) in ListPaths(root).OrderByDescending(found => found.Node.Place.Start.Value))
        {
            var relative = DraftTables.Relative(Folder, path);
            if (relative != node.Raw)
                map = map[..node.Place.Start] + YamlText.Of(relative) + map[node.Place.End..];
        }

        return map;
    }

    private IEnumerable<(DocumentNode Node, string Path)> ListPaths(DocumentNode root)
    {
        var tables = (root["tables"]?.Elements ?? []).Select(table => table["file"]).OfType<DocumentNode>().ToList();
        var slides = root["slides"]?["file"];
        var isOfStore = Path.GetFileName(slides?.Raw) == SlideStoreFolder.SlidesName && !tables.Exists(table => table.Raw == slides!.Raw)
            && Path.GetFileName(root["bags"]?.Raw) == SlideStoreFolder.BagsName;
        if (Features is not null && root["bags"] is { } bags)
            yield return (bags, isOfStore ? Path.Combine(Features, SlideStoreFolder.BagsName) : SlideStoreFolder.BagsIn(Features));
        if (Features is not null && isOfStore)
            yield return (slides!, Path.Combine(Features, SlideStoreFolder.SlidesName));

        foreach (var node in slides is null || isOfStore ? tables : [.. tables, slides])
        {
            var isFirst = node.Raw == tables.FirstOrDefault()?.Raw;
            var path = isFirst ? Tables[0] : Tables.Skip(1).FirstOrDefault(file => Path.GetFileName(file) == Path.GetFileName(node.Raw));
            if (path is not null)
                yield return (node, path);
        }
    }
}
