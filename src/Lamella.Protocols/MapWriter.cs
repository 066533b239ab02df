namespace Lamella.Protocols;

/// <summary>Writes what a person has matched in a form as a site's map.</summary>
public static class MapWriter
{
    /// <summary>Writes the map's first table, columns, codes, missing values of variables, conversions and split.</summary>
    public static string Write(SiteMap map) => string.Concat(new[]
    {
        $"tables: [{{file: {YamlText.Of(map.Tables[0].File)}, patient: {YamlText.Of(map.Tables[0].Patient)}}}]",
        Section("columns", map.Columns, YamlText.Of),
        Section("codes", map.Codes, codes => $"{{{string.Join(", ", Pairs(codes, YamlText.Of))}}}"),
        Section("missingIn", map.MissingIn, cells => YamlText.ListOf(cells)),
        Section("convert", map.Convert, conversion => conversion.ToYaml()),
        map.Absent.IsEmpty ? null : $"absent: {YamlText.ListOf(map.Absent)}",
        Section("always", map.Always ?? [], YamlText.Of),
        map.Confirmed.IsEmpty ? null : $"confirmed: {YamlText.ListOf(map.Confirmed)}",
        map.MatchNames is true ? "matchNames: true" : null,
        map.Split is not { } split ? null
            : $"split: {{column: {YamlText.Of(split.Column)}, train: {YamlText.ListOf(split.Train)}, test: {YamlText.ListOf(split.Test)}}}",
    }.OfType<string>().Select(line => line + "\n"));

    /// <summary>Writes the line of a map that declares how its bags were made. The texts may come from a stranger's passport.</summary>
    internal static string Declare(FeatureContract made)
    {
        static string Text(string text) => YamlText.Of(string.Concat(text.Where(c => !char.IsControl(c))).ReplaceLineEndings(" "));
        return $"declaredContract: {{encoderSha256: {Text(made.EncoderSha256)}, micronsPerPixel: {made.MicronsPerPixel}, "
            + $"tileSize: {made.TileSize}, preprocessing: {Text(made.Preprocessing)}, dimension: {made.Dimension}}}";
    }

    internal static string? WriteOwners(ImmutableDictionary<string, string> owners) => Section("owners", owners, YamlText.Of);

    private static string? Section<T>(string key, ImmutableDictionary<string, T> values, Func<T, string> write) =>
        values.IsEmpty ? null : $"{key}:{string.Concat(Pairs(values, write).Select(pair => $"\n  {pair}"))}";

    private static IEnumerable<string> Pairs<T>(ImmutableDictionary<string, T> values, Func<T, string> write) =>
        values.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"{YamlText.Of(pair.Key)}: {write(pair.Value)}");
}
