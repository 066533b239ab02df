namespace Lamella.Federation;

/// <summary>
/// Refuses stored data in a format that is newer than this program (<see cref="ErrorCodes.FormatTooNew"/>). JSON and YAML state their
/// version under <see cref="Key"/> at the top level. Version 1 is written without the key, so that all releases read it.
/// </summary>
internal static class FormatVersion
{
    /// <summary>The key of the version in JSON and YAML.</summary>
    public const string Key = "formatVersion";

    private static readonly byte[] KeyBytes = Encoding.UTF8.GetBytes(Key);

    /// <summary>Throws if a version is newer than the supported one.</summary>
    /// <param name="source">The file or database, for the message.</param>
    public static void Require(string source, long found, int supported = 1)
    {
        if (found > supported)
            throw new LamellaException(ErrorCodes.FormatTooNew,
                $"A newer Lamella wrote '{source}': its format has version {found}, and this program reads up to version {supported}.",
                "Upgrade Lamella, and try again.");
    }

    /// <summary>Throws if a tag that ends in a version, such as <c>feature-bag-2</c>, is newer than the supported one.</summary>
    /// <param name="source">The file, for the message.</param>
    public static void RequireTag(string source, string found, string supported)
    {
        var name = supported.AsSpan().TrimEnd("0123456789");
        if (found.AsSpan().StartsWith(name) && long.TryParse(found.AsSpan(name.Length), CultureInfo.InvariantCulture, out var version))
            Require(source, version, int.Parse(supported.AsSpan(name.Length), CultureInfo.InvariantCulture));
    }

    /// <summary>Throws if JSON states a newer version. Invalid JSON is left to its reader.</summary>
    /// <param name="source">The file, for the message.</param>
    public static void RequireJson(string source, ReadOnlySpan<byte> json, int supported = 1) =>
        Require(source, Find(json) ?? 1, supported);

    /// <summary>Reads JSON unless it states a newer version.</summary>
    /// <param name="source">The file, for the message.</param>
    /// <exception cref="JsonException">The JSON is invalid or null.</exception>
    public static T Deserialize<T>(string source, ReadOnlySpan<byte> json, JsonSerializerOptions? options = null, int supported = 1)
    {
        json = WithoutByteOrderMark(json);
        if (Find(json) is { } version)
        {
            Require(source, version, supported);
            var content = JsonSerializer.Deserialize<OrderedDictionary<string, JsonElement>>(json, options)!;
            content.Remove(Key);
            json = JsonSerializer.SerializeToUtf8Bytes(content);
        }

        return JsonSerializer.Deserialize<T>(json, options) ?? throw new JsonException("It contains null.");
    }

    private static long? Find(ReadOnlySpan<byte> json)
    {
        if (json.IndexOf(KeyBytes) < 0)
            return null;
        var reader = new Utf8JsonReader(WithoutByteOrderMark(json),
            new JsonReaderOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip });
        try
        {
            while (reader.Read())
            {
                if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 } && reader.ValueSpan.SequenceEqual(KeyBytes))
                    return reader.Read() && reader.TokenType == JsonTokenType.Number && reader.TryGetInt64(out var found) ? found : null;
            }
        }
        catch (JsonException)
        {
            // The file's reader reports it.
        }

        return null;
    }

    private static ReadOnlySpan<byte> WithoutByteOrderMark(ReadOnlySpan<byte> json) =>
        json.StartsWith(Encoding.UTF8.Preamble) ? json[Encoding.UTF8.Preamble.Length..] : json;
}
