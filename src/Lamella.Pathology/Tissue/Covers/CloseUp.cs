namespace Lamella.Pathology;

/// <summary>Looks at single places of a slide closely enough to tell ink from dense lymphocytes, blood and pigment.</summary>
internal sealed class CloseUp(ISlide slide, int usableLevels, Resolution resolution, CancellationToken cancellationToken)
{
    /// <summary>The side of the square that is read.</summary>
    public const double Microns = Spots * TileInspector.SpotMicrons;

    private const int Spots = 24;

    private readonly RegionReader reader = new(slide, usableLevels, Fidelity.Features);
    private readonly byte[] pixels = new byte[Spots * Spots * 3];

    /// <summary>Gets the colour of the lightest spot around a place, which is given in shares of the slide's width and height.</summary>
    public ReadOnlySpan<byte> ReadLightest((double X, double Y) place)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var width = Math.Min(Microns / resolution.X, slide.Info.Width);
        var height = Math.Min(Microns / resolution.Y, slide.Info.Height);
        var left = Math.Clamp((place.X * slide.Info.Width) - (width / 2), 0, slide.Info.Width - width);
        var top = Math.Clamp((place.Y * slide.Info.Height) - (height / 2), 0, slide.Info.Height - height);
        reader.Read(left, top, width, height, Spots, Spots, pixels);
        return TileInspector.FindLightest(pixels, rowLength: Spots, side: Spots);
    }
}
