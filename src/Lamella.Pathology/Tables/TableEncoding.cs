using ExcelDataReader;

namespace Lamella.Pathology;

/// <summary>Turns the bytes of a delimited table into text. A byte-order mark takes precedence over the map's encoding.</summary>
internal static class TableEncoding
{
    /// <summary>Says what to do about letters that were read in the wrong encoding.</summary>
    public const string Advice = "If letters look wrong, save the table as CSV UTF-8, or name its encoding in the table's entry of the "
        + "map, for example encoding: shift_jis.";

    static TableEncoding() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <exception cref="LamellaException"><see cref="ErrorCodes.TableUnreadable"/>.</exception>
    public static string Decode(byte[] bytes, TableMap map)
    {
        var text = map.Encoding.Length > 0 ? DecodeAsStated(bytes, map) : DecodeAsExcelSaves(bytes);
        if (text.Contains('\0'))
        {
            throw new LamellaException(ErrorCodes.TableUnreadable, $"'{map.File}' is neither a text file nor a workbook.",
                "Export the table as CSV or .xlsx. If it is UTF-16, add to the table's entry in the map: encoding: utf-16");
        }

        return text;
    }

    private static string DecodeAsStated(byte[] bytes, TableMap map)
    {
        var encoding = Encoding.GetEncoding(map.Encoding, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
        using var reader = new StreamReader(new MemoryStream(bytes), encoding);
        try
        {
            return reader.ReadToEnd();
        }
        catch (DecoderFallbackException)
        {
            throw new LamellaException(ErrorCodes.TableUnreadable,
                $"'{map.File}' is not {map.Encoding}, although the map gives this encoding.",
                "In the site's map, remove 'encoding' or name the file's own, such as windows-1252.");
        }
    }

    /// <summary>Lets ExcelDataReader choose between UTF-8 and Windows-1252.</summary>
    /// <remarks>
    /// It gets the file as one quoted cell, and so only decodes it. If it split the rows too, their line numbers would be lost, and a
    /// quotation mark that is never closed would silently swallow all patients below it.
    /// </remarks>
    private static string DecodeAsExcelSaves(byte[] bytes)
    {
        // Latin-1 has one character for each byte, so quoting changes no letter.
        using var file = new StreamReader(new MemoryStream(bytes), Encoding.Latin1);
        var cell = $"\"{file.ReadToEnd().Replace("\"", "\"\"")}\"";
        var quoted = file.CurrentEncoding.IsSingleByte ? Encoding.Latin1.GetBytes(cell) : Encoding.UTF8.GetBytes(cell);

        var options = new ExcelReaderConfiguration { AutodetectSeparators = [','] };
        using var reader = ExcelReaderFactory.CreateCsvReader(new MemoryStream(quoted), options);
        return reader.Read() ? reader.GetString(0) : "";
    }
}
