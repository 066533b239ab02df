namespace Lamella.Pathology;

/// <summary>Finds signs that bags with one contract were made in different ways. Only their owner can tell whether that is so.</summary>
internal static class BagNotes
{
    /// <summary>Where other slides have few tiles too, as with large regions, a single vector is just a small slide.</summary>
    private const int MaxFewTiles = 4, MinManyTiles = 200;

    /// <summary>Lists the signs, each with a file as an example and what to do.</summary>
    public static IEnumerable<string> Of(IReadOnlyList<BagHeader> bags)
    {
        if (Count(bag => bag is { Layout: not BagLayout.Lamella, Count: 1, HasPlaces: false }) is { } single && bags.Select(b => b.Count)
            .Where(tiles => tiles > 1).Order().ToList() is [> MaxFewTiles, ..] others
            && (others[others.Count / 2] >= MinManyTiles || 4 * (bags.Count - others.Count) >= bags.Count))
            yield return $"{single} one vector for the whole slide, and the others have one for each tile. A model can learn this "
                + "difference instead of the outcome. Keep slide embeddings and tile features in separate folders.";
        if (Count(bag => bag is { Layout: not BagLayout.Lamella, Encoder.Length: 0 }) is { } unnamed
            && bags.FirstOrDefault(bag => bag.Encoder.Length > 0) is { } named)
            yield return $"{unnamed} no name of an encoder, and others name {named.Encoder}. Check that all come from this encoder, or "
                + "extract them again.";

        string? Count(Func<BagHeader, bool> which) => bags.Where(which).ToList() is [var first, ..] found
            ? $"{found.Count:N0} of {bags.Count:N0} bags, such as '{PrintableText.Of(Path.GetFileName(first.Path))}', "
                + (found.Count == 1 ? "has" : "have")
            : null;
    }
}
