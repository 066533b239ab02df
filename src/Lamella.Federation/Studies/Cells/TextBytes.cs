using System.Text.Unicode;

namespace Lamella.Federation;

/// <summary>Decodes a file that a person saved: by its byte-order mark, else as UTF-8 if that is valid, else as Windows-1252.</summary>
public static class TextBytes
{
    /// <summary>Gets the text without its byte-order mark.</summary>
    /// <param name="isWindows1252">Whether bytes without a mark are known to be Windows-1252.</param>
    public static string Decode(ReadOnlySpan<byte> bytes, bool isWindows1252 = false) => bytes switch
    {
        [0xFF, 0xFE, 0, 0, .. var rest] => Encoding.UTF32.GetString(rest),
        [0xFF, 0xFE, .. var rest] => Encoding.Unicode.GetString(rest),
        [0xFE, 0xFF, .. var rest] => Encoding.BigEndianUnicode.GetString(rest),
        [0xEF, 0xBB, 0xBF, .. var rest] => Decode(rest),
        _ when !isWindows1252 && Utf8.IsValid(bytes) => Encoding.UTF8.GetString(bytes),
        _ => CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetString(bytes),
    };
}
