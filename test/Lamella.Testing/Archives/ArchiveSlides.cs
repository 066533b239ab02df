using Lamella.Pathology;
using NetVips;

namespace Lamella.Testing;

/// <summary>Writes DICOM slides for an archive, and reads what extractions make of them.</summary>
internal static class ArchiveSlides
{
    private const int Side = 256;

    /// <summary>Writes a slide of patient <c>PAT-N</c> with accession number <c>ACC-N</c> into a folder of that name.</summary>
    /// <param name="number">N.</param>
    /// <param name="series">The slide's number among the patient's.</param>
    /// <param name="levels">Number of levels; each has twice the side of the next, and the last has 512 pixels. Names and UIDs
    /// of their files sort differently.</param>
    public static void Write(string folder, int number, int series = 1, int levels = 2, DicomGlass? glass = null, string? seriesUid = null)
    {
        folder = Directory.CreateDirectory(Path.Combine(folder, $"ACC-{number:0000}")).FullName;
        var (pixels, shift) = (new byte[Side * Side * 3], (number * 5) + series);
        new PlainTissue(0, 0, int.MaxValue, int.MaxValue).Paint(shift, shift / 12, Side, pixels);
        using var tissue = Image.NewFromMemory(pixels, Side, Side, 3, Enums.BandFormat.Uchar);
        for (var level = 0; level < levels; level++)
        {
            var (tiles, scale) = (1 << (levels - level), 1 << level);
            using var wide = tissue.Replicate(scale, scale);
            using var tile = wide.Shrink(scale, scale);
            var jpeg = tile.JpegsaveBuffer(q: 70);
            Array.Resize(ref jpeg, jpeg.Length + (jpeg.Length % 2));
            new DicomWriter
            {
                Syntax = "1.2.840.10008.1.2.4.50",
                Colours = "YBR_FULL_422",
                PatientId = Encoding.ASCII.GetBytes($"PAT-{number:0000}"),
                Glass = glass,
                Series = seriesUid ?? $"{StudyOf(number)}.{series}",
                Filing = ($"ACC-{number:0000}", StudyOf(number), $"{StudyOf(number)}.{series}.{levels - level}"),
                Side = Side,
                Columns = tiles,
                Rows = tiles,
                Area = ((glass?.Pixel ?? 0.0005) * scale, glass?.X ?? 0),
            }.Write(Path.Combine(folder, $"{series}-{level}.dcm"), [.. Enumerable.Repeat(jpeg, tiles * tiles)]);
        }
    }

    public static string StudyOf(int number) => $"2.25.100000000000000.{number}";

    /// <summary>Writes the table of the first patients, and further rows.</summary>
    public static void WriteTable(string file, int count, params string[] more) =>
        File.WriteAllLines(file, ["patient,accession", .. more, .. Enumerable.Range(1, count).Select(n => $"PAT-{n:0000},ACC-{n:0000}")]);

    /// <summary>Prepares a store with a fixed key, so that slides have the same names in all such stores.</summary>
    public static string CreateStore(string store)
    {
        DurableFile.Replace(Path.Combine(store, "private", "pseudonym.key"), file => file.Write(new byte[32]));
        return store;
    }

    /// <summary>Lists name and hash of each bag.</summary>
    public static List<string> HashBags(string store) => [.. BagFiles.List(SlideStoreFolder.BagsIn(store))
        .Select(file => $"{Path.GetFileName(file)} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}")];

    /// <summary>Reads the rows of a store's slide table without their pseudonyms, in ordinal order.</summary>
    public static List<string> ReadTable(string store) => [.. File.ReadLines(Path.Combine(store, SlideStoreFolder.SlidesName)).Skip(1)
        .Select(line => line.Split(',', 2)[1]).Order(StringComparer.Ordinal)];

    public static IReadOnlyList<SlideRecord> ReadRows(string store)
    {
        using var opened = SlideStore.OpenForReading(store);
        return opened.Catalogue.Slides();
    }
}
