using System.Text.Unicode;

namespace Lamella.Pathology;

/// <summary>Decodes text by the character set that a DICOM file names (PS3.3, C.12.1.1.2).</summary>
internal static class DicomText
{
    private const byte Escape = 0x1B, High = 0x80;
    private const int Latin1 = 28591, Unicode = 65001, Kanji = 51932;

    /// <summary>The end of a set's name, the bytes after an escape that switch to it, and its code page.</summary>
    private static readonly (string Name, string? Switch, int CodePage)[] Sets =
    [
        ("IR 192", null, Unicode), ("GB18030", null, 54936), ("GBK", null, 936), ("IR 100", "-A", Latin1), ("IR 101", "-B", 28592),
        ("IR 109", "-C", 28593), ("IR 110", "-D", 28594), ("IR 144", "-L", 28595), ("IR 127", "-G", 28596), ("IR 126", "-F", 28597),
        ("IR 138", "-H", 28598), ("IR 148", "-M", 28599), ("IR 203", "-b", 28605), ("IR 166", "-T", 874), ("IR 13", ")I", 932),
        ("IR 149", "$)C", 949), ("IR 58", "$)A", 936),
    ];

    /// <param name="sets">The names of the file's character sets; empty if it names none.</param>
    public static string Decode(ReadOnlySpan<byte> value, ReadOnlySpan<byte> sets)
    {
        if (Ascii.IsValid(value) && !value.Contains(Escape))
            return Encoding.ASCII.GetString(value);
        var name = Encoding.ASCII.GetString(sets).Split('\\').Select(set => set.Trim('\0', ' ')).FirstOrDefault(set => set.Length > 0, "");
        var page = Sets.Where(set => name.EndsWith(set.Name, StringComparison.Ordinal)).Select(set => set.CodePage)
            .FirstOrDefault(Utf8.IsValid(value) ? Unicode : Latin1);
        var text = new StringBuilder();
        foreach (var range in value.Split(Escape))
        {
            var part = value[range];
            var length = range.Start.Value == 0 ? 0 : part.StartsWith("$)"u8) ? 3 : 2;
            var start = Encoding.Latin1.GetString(part[..Math.Min(part.Length, length)]);
            page = Sets.Where(set => set.Switch == start).Select(set => set.CodePage).FirstOrDefault(page);

            // Kanji are stored as pairs of ASCII bytes; EUC-JP has the same pairs with the high bit set.
            text.Append(start == "$B" ? Read(Kanji, Array.ConvertAll(part[2..].ToArray(), b => (byte)(b | High)))
                : Read(page, part[start.Length..]));
        }

        return text.ToString();
    }

    private static string Read(int page, ReadOnlySpan<byte> bytes) =>
        (CodePagesEncodingProvider.Instance.GetEncoding(page) ?? Encoding.GetEncoding(page)).GetString(bytes);
}
