using System.Text.Unicode;

namespace Lamella.Federation;

/// <summary>Decodes a file that a person saved: by its byte-order mark, else as UTF-8 if that is valid, else as Windows-1252.</summary>
internal static class TextBytes
{
    /// <summary>Western words rarely have so many letters in a row that are not ASCII.</summary>
    private const int ForeignRun = 3;

    /// <summary>Gets the text without its byte-order mark.</summary>
    /// <param name="stated">The encoding of bytes without a mark; null: detected.</param>
    public static string Decode(ReadOnlySpan<byte> bytes, Encoding? stated = null) => bytes switch
    {
        [0xFF, 0xFE, 0, 0, .. var rest] => Encoding.UTF32.GetString(rest),
        [0xFF, 0xFE, .. var rest] => Encoding.Unicode.GetString(rest),
        [0xFE, 0xFF, .. var rest] => Encoding.BigEndianUnicode.GetString(rest),
        [0xEF, 0xBB, 0xBF, .. var rest] => Decode(rest),
        _ => (stated ?? (Utf8.IsValid(bytes) ? Encoding.UTF8 : CodePagesEncodingProvider.Instance.GetEncoding(1252)!)).GetString(bytes),
    };

    /// <summary>Finds an encoding by a name such as <c>shift_jis</c>; null if .NET has none of that name.</summary>
    public static Encoding? FindEncoding(string name)
    {
        try
        {
            return name.Length == 0 ? null : CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);
        }
        catch (Exception fault) when (fault is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Gets whether bytes are detected as Windows-1252, although they look like text in another script.</summary>
    public static bool IsLikelyMisread(ReadOnlySpan<byte> bytes)
    {
        if (bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] || Utf8.IsValid(bytes))
            return false;
        var (all, inRuns, run) = (0, 0, 0);
        for (var i = 0; i < bytes.Length; i++)
        {
            // A row of dashes or fixed spaces is no word.
            run = bytes[i] < 0x80 ? 0 : i > 0 && bytes[i] == bytes[i - 1] ? 1 : run + 1;
            all += run > 0 ? 1 : 0;
            inRuns += run == ForeignRun ? run : run > ForeignRun ? 1 : 0;
        }

        return 3 * inRuns > all;
    }
}
