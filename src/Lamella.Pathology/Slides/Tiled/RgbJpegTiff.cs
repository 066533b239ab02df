namespace Lamella.Pathology;

/// <summary>
/// Opens TIFF slides whose tags say red, green and blue although their JPEG tiles have brightness and two differences. Read by their tags,
/// tissue is green and pink. Each tile is a whole JPEG that says how its colours are stored.
/// </summary>
internal static class RgbJpegTiff
{
    private const int HeadBytes = 4096;

    /// <summary>Opens such a slide; null for other files.</summary>
    /// <exception cref="SlideException">The file is damaged.</exception>
    public static ISlide? Open(string path) => TiffFile.OpenSlide(path, Open);

    private static TiledSlide? Open(TiffFile file)
    {
        if (file.FindFirstImage() is not { IsJpeg: true, IsRgb: true, IsDecodable: true, Places: [var place, ..] } image
            || !JpegTile.HasDifferences(file.Read((long)place, HeadBytes)))
            return null;
        return new TiledSlide(OmeTiff.Format, [.. TiffLevel.ListPyramid(file, image, []).Select(level => new TiffLevel(file, [level]))],
            Resolution.From(image.Property), IdentifyingInfo.Of(image.Description.Length > 0 ? ["tiff.ImageDescription"] : [], []))
        {
            Magnification = StatedMagnification.FromDescription(image.Description),
            HasColourProfile = image.HasColourProfile,
        };
    }
}
