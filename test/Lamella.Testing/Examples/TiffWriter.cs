namespace Lamella.Testing;

/// <summary>Writes TIFF files with several images as converters do, with the highest byte of a number first.</summary>
internal sealed class TiffWriter
{
    private const int Text = 2, Long = 4, Rational = 5;

    private readonly List<byte> bytes = [.. "MM"u8, 0, 42, 0, 0, 0, 0];

    private TiffWriter()
    {
    }

    /// <summary>Describes an image in OME's metadata.</summary>
    /// <param name="attributes">Further attributes of its pixels.</param>
    /// <param name="inner">Its channels and pages.</param>
    public static string Describe(string name, TiffPage page, string attributes = "PhysicalSizeX='0.5' PhysicalSizeY='0.5'",
        string inner = "", int channels = 3) =>
        $"<Image Name='{name}'><Pixels SizeX='{page.Width}' SizeY='{page.Height}' SizeC='{channels}' {attributes}>{inner}</Pixels></Image>";

    /// <summary>Writes an OME-TIFF file.</summary>
    /// <param name="images">The descriptions of its images.</param>
    public static void WriteOme(string path, string images, params TiffPage[] pages) =>
        Write(path, $"<OME xmlns='http://www.openmicroscopy.org/Schemas/OME/2016-06' UUID='own'>{images}</OME>", pages);

    /// <summary>Writes a TIFF file.</summary>
    /// <param name="description">The text of its first page.</param>
    public static void Write(string path, string description, params TiffPage[] pages)
    {
        var (writer, next) = (new TiffWriter(), 0);
        for (var i = pages.Length - 1; i >= 0; i--)
            next = writer.Add(pages[i], i == 0 ? description : pages[i].Description, next);
        File.WriteAllBytes(path, [.. writer.bytes[..4], .. Number(next), .. writer.bytes[8..]]);
    }

    private static byte[] Number(int value) => [(byte)(value >> 24), (byte)(value >> 16), (byte)(value >> 8), (byte)value];

    /// <returns>The place of the page.</returns>
    private int Add(TiffPage page, string description, int next)
    {
        var tiles = page.PackTiles().ToArray();
        int[] places = [.. tiles.Select(Append)], lengths = [.. tiles.Select(tile => tile.Length)];
        (int Tag, int[] Values)[] layout = page.Tile > 0 ? [(322, [page.Tile]), (323, [page.Tile]), (324, places), (325, lengths)]
            : [(273, places), (278, [page.Height]), (279, lengths)];
        (int Tag, int[] Values)[] numbers = [(256, [page.Width]), (257, [page.Height]), (258, [page.Bits]),
            (259, [page.Compression.Number]), (262, [page.Samples == 1 ? 1 : 2]), (277, [page.Samples]), (284, [page.HasPlanes ? 2 : 1]),
            (330, [.. page.Smaller.Select(smaller => Add(smaller, "", 0))]), (254, page.IsReduced ? [1] : []),
            (296, page.Resolution is var (_, unit) ? [unit] : []), .. layout];
        (int Tag, int Type, int Count, byte[] Value)[] resolution = page.Resolution is var (pixels, _)
            ? [(282, Rational, 1, [.. Number(pixels), .. Number(1)]), (283, Rational, 1, [.. Number(pixels), .. Number(1)])] : [];
        var text = Encoding.UTF8.GetBytes(description);
        var entries = numbers.Select(n => (n.Tag, Type: Long, Count: n.Values.Length, Value: n.Values.SelectMany(Number).ToArray()))
            .Append((Tag: 270, Type: Text, Count: text.Length, Value: text)).Concat(resolution).Where(e => e.Count > 0).OrderBy(e => e.Tag)
            .Select(e => (byte[])[.. Number((e.Tag << 16) + e.Type), .. Number(e.Count),
                .. e.Value.Length == 4 ? e.Value : Number(Append(e.Value))]).ToList();
        return Append([0, (byte)entries.Count, .. entries.SelectMany(entry => entry), .. Number(next)]);
    }

    private int Append(byte[] part)
    {
        bytes.AddRange(part);
        return bytes.Count - part.Length;
    }
}
