namespace Lamella.Pathology;

/// <summary>Finds signs in their headers that bags with one contract were made in different ways.</summary>
internal static class BagNotes
{
    /// <summary>Where other slides have few tiles too, as with large regions, a single vector is just a small slide.</summary>
    private const int MaxFewTiles = 4, MinManyTiles = 200;

    /// <summary>Describes the embeddings of whole slides among bags of tiles; null without such a mixture.</summary>
    public static string? FindEmbeddings(IReadOnlyList<BagHeader> bags)
    {
        var single = Count(bags, bag => bag is { Layout: not BagLayout.Lamella, Count: 1, HasPlaces: false });
        var others = bags.Select(bag => bag.Count).Where(tiles => tiles > 1).Order().ToList();
        if (single is null || others is not [> MaxFewTiles, ..])
            return null;

        var isMixture = others[others.Count / 2] >= MinManyTiles || 4 * (bags.Count - others.Count) >= bags.Count;
        return isMixture ? $"{single} one vector for the whole slide, and the others have one for each tile." : null;
    }

    /// <summary>Notes the bags that name no encoder beside those that do. Only their owner can tell whether it is the same.</summary>
    public static IEnumerable<string> Of(IReadOnlyList<BagHeader> bags)
    {
        var unnamed = Count(bags, bag => bag is { Layout: not BagLayout.Lamella, Encoder.Length: 0 });
        if (unnamed is null || bags.FirstOrDefault(bag => bag.Encoder.Length > 0) is not { } named)
            yield break;

        yield return $"{unnamed} no name of an encoder, and others name {named.Encoder}. Check that all come from this encoder, or "
            + "extract them again.";
    }

    /// <summary>Begins a sentence about some of the bags; null if there are none.</summary>
    private static string? Count(IReadOnlyList<BagHeader> bags, Func<BagHeader, bool> which)
    {
        var found = bags.Where(which).ToList();
        if (found.Count == 0)
            return null;

        var example = PrintableText.Of(Path.GetFileName(found[0].Path));
        return $"{found.Count:N0} of {bags.Count:N0} bags, such as '{example}', {(found.Count == 1 ? "has" : "have")}";
    }
}
