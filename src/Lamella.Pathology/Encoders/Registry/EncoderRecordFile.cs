using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>Reads and writes the JSON file of an encoder.</summary>
internal static class EncoderRecordFile
{
    private static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public static string Text(RegisteredEncoder encoder) => JsonSerializer.Serialize(encoder, Options);

    public static void Write(string path, RegisteredEncoder encoder) => DurableFile.ReplaceText(path, Text(encoder) + "\n");

    public static RegisteredEncoder Read(string path)
    {
        try
        {
            var read = FormatVersion.Deserialize<RegisteredEncoder>(path, File.ReadAllBytes(path), Options);
            var sha256 = Path.GetFileNameWithoutExtension(path);
            if (read.Sha256 == sha256 && read is { Name: not null, Licence: not null, Dimension: > 0 })
                return read with { File = EncoderRegistry.GetFile(Path.GetDirectoryName(path)!, read), Licence = GetLicence(read) };
        }
        catch (JsonException fault)
        {
            throw Damaged(fault);
        }

        throw Damaged(null);

        LamellaException Damaged(Exception? inner) =>
            new(ErrorCodes.EncoderRefused, $"'{path}' is not a valid description of an encoder.",
                "Delete that file and add the encoder again.", inner);
    }

    /// <summary>Stored records of a named encoder may only refer to its publisher, or lack what its terms add to the licence.</summary>
    private static string GetLicence(RegisteredEncoder read)
    {
        if (read.Like is not { } like)
            return read.Licence;
        var published = KnownEncoder.Find(like).Licence;
        var lacksTerms = read.Licence == "CC-BY-NC-ND-4.0" && published.StartsWith(read.Licence, StringComparison.Ordinal);
        return lacksTerms || read.Licence == $"that of {like}'s publisher" ? published : read.Licence;
    }
}
