using System.Xml.Linq;

namespace Lamella.Pathology;

/// <summary>Finds red, green and blue among the channels of an image whose colours are on separate pages.</summary>
internal static class OmeChannels
{
    private static readonly (string Name, uint Rgb)[] Colours = [("red", 0xFF0000), ("green", 0x00FF00), ("blue", 0x0000FF)];

    /// <summary>Gets the numbers of the channels to read: one, or those of red, green and blue by name, colour or order.</summary>
    /// <param name="count">Number of channels.</param>
    /// <exception cref="SlideException">The channels are not the colours of a brightfield image.</exception>
    public static int[] Choose(IReadOnlyList<XElement> channels, int count)
    {
        if (count == 1)
            return [0];
        var list = channels.Take(count).ToList();
        int[] named = [.. Colours.Select(c => list.FindIndex(channel => HasName(channel, c.Name)))];
        int[] coloured = [.. Colours.Select(c => list.FindIndex(channel => HasColour(channel, c.Rgb)))];
        if (!named.Contains(-1) && count <= 4)
            return named;
        if (count != 3 || list.Any(IsFluorescent))
            throw SlideException.Unsupported($"It has {count} channels that are not red, green and blue, as in fluorescence.",
                "Export a brightfield scan as a picture in colour, or exclude the slide.");
        return coloured.Contains(-1) ? [0, 1, 2] : coloured;
    }

    private static bool HasName(XElement channel, string colour) =>
        ((string?)channel.Attribute("Name"))?.Trim().ToLowerInvariant() is { } name && (name == colour || name == colour[..1]);

    /// <summary>Compares a channel's colour, a signed number with red in its highest byte and opacity in its lowest.</summary>
    private static bool HasColour(XElement channel, uint rgb) =>
        long.TryParse((string?)channel.Attribute("Color"), CultureInfo.InvariantCulture, out var rgba) && ((rgba >> 8) & 0xFFFFFF) == rgb;

    private static bool IsFluorescent(XElement channel) => channel.Attributes().Any(a => a.Name.LocalName switch
    {
        "Name" or "Fluor" => a.Value.Contains("DAPI", StringComparison.OrdinalIgnoreCase)
            || a.Value.Contains("Hoechst", StringComparison.OrdinalIgnoreCase),
        "IlluminationType" or "ContrastMethod" => a.Value.Contains("fluorescence", StringComparison.OrdinalIgnoreCase),
        _ => false,
    });
}
