using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>Reads and writes <c>results.json</c> and <c>findings.json</c>.</summary>
internal static class ResultsFile
{
    /// <summary>Name of the results in the output folder.</summary>
    public const string ResultsName = "results.json";

    internal static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower), new FiniteNumberConverter() },
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Writes results atomically.</summary>
    public static void Write(string path, StudyResults results) => JsonFile.Replace(path, results, Options);

    /// <summary>Reads results. Faults: <see cref="ErrorCodes.FileMissing"/>, <see cref="ErrorCodes.ResultsUnreadable"/>.</summary>
    public static StudyResults ReadResults(string path) => Read<StudyResults>(path);

    internal static void Write(string path, ReportFindings findings) => JsonFile.Replace(path, findings, Options);

    internal static T Read<T>(string path)
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"{path} does not exist.", "Use the output folder of a finished study.");
        return Parse<T>(path, File.ReadAllBytes(path));
    }

    /// <param name="path">The file, for a message.</param>
    internal static T Parse<T>(string path, ReadOnlySpan<byte> json)
    {
        try
        {
            return FormatVersion.Deserialize<T>(path, json, Options);
        }
        catch (JsonException e)
        {
            throw new LamellaException(ErrorCodes.ResultsUnreadable, $"{path}: {e.Message}", "Restore the file, or repeat the study "
                + "with an empty output folder.", e);
        }
    }
}
