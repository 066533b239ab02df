namespace Lamella.Storage;

/// <summary>Reads and replaces small JSON files, each as a whole.</summary>
internal static class JsonFile
{
    /// <summary>Reads a file; null when it does not exist.</summary>
    /// <param name="remedy">What to do when the file is damaged.</param>
    /// <exception cref="LamellaException">The file is damaged (<see cref="ErrorCodes.UsageWrong"/>), or has a newer format.</exception>
    public static T? Read<T>(string path, JsonSerializerOptions? options = null, string remedy = "Restore the file from a backup.",
        int version = 1)
        where T : class
    {
        try
        {
            return FormatVersion.Deserialize<T>(path, File.ReadAllBytes(path), options, version);
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (JsonException fault)
        {
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"The file '{path}' is damaged{(fault.LineNumber is { } line ? $" in line {line + 1}" : "")}.", remedy, fault);
        }
    }

    /// <summary>Replaces a file durably.</summary>
    /// <exception cref="LamellaException">The file has a newer format (<see cref="ErrorCodes.FormatTooNew"/>).</exception>
    public static void Replace<T>(string path, T value, JsonSerializerOptions? options = null, int version = 1)
    {
        if (File.Exists(path))
            FormatVersion.RequireJson(path, File.ReadAllBytes(path), version);
        DurableFile.Replace(path, stream => JsonSerializer.Serialize(stream, value, options));
    }
}
