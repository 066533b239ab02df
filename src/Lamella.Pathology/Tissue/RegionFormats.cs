using System.IO.Compression;

namespace Lamella.Pathology;

/// <summary>Reads a region file by its content, whatever its name: GeoJSON or XML, plain or packed with gzip or zip.</summary>
internal static class RegionFormats
{
    public static Regions Read(ReadOnlyMemory<byte> file)
    {
        RequireSize(file.Length);
        var content = Unpack(file).ToArray();
        return IsXml(content) ? XmlRegionReader.Read(content) : GeoJsonReader.Read(content);
    }

    /// <summary>Reads a stream to its end, up to the size of the largest region file.</summary>
    public static ReadOnlyMemory<byte> ReadAll(Stream stream)
    {
        using var bytes = new MemoryStream();
        var buffer = new byte[1 << 16];
        for (int read; (read = stream.Read(buffer)) > 0;)
        {
            RequireSize(bytes.Length + read);
            bytes.Write(buffer, 0, read);
        }

        return bytes.GetBuffer().AsMemory(0, (int)bytes.Length);
    }

    private static void RequireSize(long bytes)
    {
        if (bytes > Regions.MaxBytes)
            throw RegionErrors.TooLarge($"{Regions.MaxBytes / 1_000_000} MB");
    }

    private static ReadOnlyMemory<byte> Unpack(ReadOnlyMemory<byte> file)
    {
        if (file.Span is not ([0x1F, 0x8B, ..] or [(byte)'P', (byte)'K', ..]))
            return file;
        try
        {
            using var packed = new MemoryStream(file.ToArray());
            using var zip = file.Span[0] == 'P' ? new ZipArchive(packed) : null;
            using var content = zip is null ? new GZipStream(packed, CompressionMode.Decompress) : OpenOnlyFile(zip);
            return ReadAll(content);
        }
        catch (Exception fault) when (fault is InvalidDataException or IOException or NotSupportedException)
        {
            throw RegionErrors.Invalid("The region file is a damaged archive", inner: fault);
        }
    }

    // macOS adds a hidden file for each file that it packs.
    private static Stream OpenOnlyFile(ZipArchive zip) => zip.Entries.Where(entry => entry.Name is [not '.', ..]).ToList() is [var only]
        ? only.Open() : throw RegionErrors.Invalid("The region file is an archive that does not contain exactly one file", "Unpack it.");

    private static bool IsXml(byte[] content)
    {
        using var text = new StreamReader(new MemoryStream(content));
        while (text.Peek() is ' ' or '\t' or '\r' or '\n')
            text.Read();
        return text.Peek() == '<';
    }
}
