namespace Lamella.Protocols;

/// <summary>Writes what a person has matched in a form as a site's map.</summary>
internal static class MapWriter
{
    /// <summary>Writes the map's first table, columns, codes, missing values of variables, conversions and split.</summary>
    public static string Write(SiteMap map)
    {
        var table = $"tables: [{{file: {YamlText.Of(map.Tables[0].File)}, patient: {YamlText.Of(map.Tables[0].Patient)}}}]";
        return Join([table, .. ListMatches(map)]);
    }

    /// <summary>Also writes all tables, the filter, the times and where the bags are.</summary>
    /// <param name="folder">The folder at which the written paths start; the map has them in full.</param>
    internal static string WriteWhole(SiteMap map, string folder)
    {
        string Locate(string path) => YamlText.Of(Path.GetRelativePath(folder, path).Replace('\\', '/'));

        var lines = new List<string?> { "tables:" };
        lines.AddRange(map.Tables.Select(table => $"  - {{file: {Locate(table.File)}, {DescribeTable(table)}}}"));
        lines.Add(Section("where", map.Where, values => YamlText.ListOf(values)));
        lines.Add(map.SlideKinds?.ToYaml());
        lines.Add(map.Missing.IsEmpty ? null : $"missing: {YamlText.ListOf(map.Missing)}");
        lines.Add(Section("times", map.Times, WriteTime));
        lines.AddRange(ListMatches(map));
        if (map.Slides is var (file, slide, patient))
            lines.Add($"slides: {{file: {Locate(file)}, slide: {YamlText.Of(slide)}, patient: {YamlText.Of(patient)}}}");
        if (map.Bags.Length > 0)
            lines.Add($"bags: {Locate(map.Bags)}");
        lines.Add(WriteOwners(map.Owners ?? []));
        lines.Add(map.DeclaredContract is { } declared ? Declare(declared) : null);
        return Join(lines);
    }

    internal static string WriteTime(TimeColumns time)
    {
        var start = time.From.Length > 0 ? $"from: {YamlText.Of(time.From)}, " : "";
        return $"{{{start}to: {YamlText.ListOf(time.To)}}}";
    }

    /// <summary>Writes the line of a map that declares how its bags were made. The texts may come from a stranger's passport.</summary>
    internal static string Declare(FeatureContract made)
    {
        static string Text(string text) => YamlText.Of(string.Concat(text.Where(c => !char.IsControl(c))).ReplaceLineEndings(" "));
        return $"declaredContract: {{encoderSha256: {Text(made.EncoderSha256)}, micronsPerPixel: {made.MicronsPerPixel}, "
            + $"tileSize: {made.TileSize}, preprocessing: {Text(made.Preprocessing)}, dimension: {made.Dimension}}}";
    }

    internal static string? WriteOwners(ImmutableDictionary<string, string> owners) => Section("owners", owners, YamlText.Of);

    private static string Join(IEnumerable<string?> lines) => string.Concat(lines.OfType<string>().Select(line => line + "\n"));

    private static string DescribeTable(TableMap table)
    {
        var keys = new List<string> { $"patient: {YamlText.Of(table.Patient)}" };
        if (table.Sheet.Length > 0)
            keys.Add($"sheet: {YamlText.Of(table.Sheet)}");
        if (table.HeaderRow is { } line)
            keys.Add($"headerRow: {line}");
        if (table.Dates.Length > 0)
            keys.Add($"dates: {table.Dates}");
        if (table.Decimal is { } mark)
            keys.Add($"decimal: '{mark}'");
        return string.Join(", ", keys);
    }

    private static string?[] ListMatches(SiteMap map) =>
    [
        Section("columns", map.Columns, YamlText.Of),
        Section("codes", map.Codes, codes => $"{{{string.Join(", ", Pairs(codes, YamlText.Of))}}}"),
        Section("missingIn", map.MissingIn, cells => YamlText.ListOf(cells)),
        Section("convert", map.Convert, conversion => conversion.ToYaml()),
        map.Absent.IsEmpty ? null : $"absent: {YamlText.ListOf(map.Absent)}",
        Section("always", map.Always ?? [], YamlText.Of),
        map.Confirmed.IsEmpty ? null : $"confirmed: {YamlText.ListOf(map.Confirmed)}",
        map.Split is not { } split ? null
            : $"split: {{column: {YamlText.Of(split.Column)}, train: {YamlText.ListOf(split.Train)}, test: {YamlText.ListOf(split.Test)}}}",
    ];

    private static string? Section<T>(string key, ImmutableDictionary<string, T> values, Func<T, string> write) =>
        values.IsEmpty ? null : $"{key}:{string.Concat(Pairs(values, write).Select(pair => $"\n  {pair}"))}";

    private static IEnumerable<string> Pairs<T>(ImmutableDictionary<string, T> values, Func<T, string> write) =>
        values.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"{YamlText.Of(pair.Key)}: {write(pair.Value)}");
}
