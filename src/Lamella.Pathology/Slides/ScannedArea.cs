namespace Lamella.Pathology;

/// <summary>The part of a slide that was scanned, in level-0 pixels. QuPath shows only this part, and counts from its corner.</summary>
internal sealed record ScannedArea(long X, long Y, long Width, long Height)
{
    /// <summary>Reads the area from OpenSlide's properties; null if they state none.</summary>
    internal static ScannedArea? From(Func<string, string?> property)
    {
        long? Read(string name) => long.TryParse(property("openslide.bounds-" + name), CultureInfo.InvariantCulture, out var n) ? n : null;
        return (Read("x"), Read("y"), Read("width"), Read("height")) is ({ } x, { } y, { } width, { } height)
            ? new ScannedArea(x, y, width, height) : null;
    }
}
