using NetVips;

namespace Lamella.Testing;

/// <summary>Small TIFF files that Lamella decodes itself.</summary>
internal static class TiffExamples
{
    /// <summary>Writes an image of one colour and one strip.</summary>
    public static void WriteStrip(string path, byte[] colour)
    {
        const int side = 64;
        using var image = Image.NewFromMemory(Enumerable.Repeat(colour, side * side).SelectMany(p => p).ToArray(), side, side, 3,
            Enums.BandFormat.Uchar);
        var jpeg = image.JpegsaveBuffer(q: 95, subsampleMode: Enums.ForeignSubsample.On);

        // Width, height, JPEG, red green blue, the strip's place, rows and length.
        (ushort Tag, uint Value)[] tags = [(256, side), (257, side), (259, 7), (262, 2), (273, 200), (278, side), (279, (uint)jpeg.Length)];
        using (var file = new BinaryWriter(File.Create(path)))
        {
            file.Write([(byte)'I', (byte)'I', 42, 0, 8, 0, 0, 0]);
            file.Write((ushort)tags.Length);
            foreach (var (tag, value) in tags)
            {
                file.Write(tag);
                file.Write((ushort)4);
                file.Write(1);
                file.Write(value);
            }

            file.Write(new byte[200 - file.BaseStream.Position]);
            file.Write(jpeg);
        }
    }
}
