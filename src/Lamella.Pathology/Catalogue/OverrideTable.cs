namespace Lamella.Pathology;

/// <summary>The hospital's settings for one slide, which override its file.</summary>
/// <param name="MicronsPerPixel">um/px of level 0; null to use the file's.</param>
/// <param name="Exclude">True to exclude the slide.</param>
/// <param name="Region">x, y, width, height in level-0 pixels of the part to use; null for the whole slide.</param>
internal sealed record SlideOverride(double? MicronsPerPixel, bool Exclude, (double X, double Y, double Width, double Height)? Region)
{
    /// <summary>Gets whether the further images of a TIFF file are read although they may be photos.</summary>
    internal bool HasAllScenes { get; init; }
}

/// <summary>
/// A table of overrides. Columns: <c>slide</c> (relative path, file name, or name without extension), and optionally <c>mpp</c>,
/// <c>exclude</c> (yes or no), <c>region</c> (x y width height in level-0 pixels) and <c>scenes</c> (all). Empty cells change nothing.
/// </summary>
internal sealed class OverrideTable
{
    private static readonly QualityOptions Bounds = new();
    private readonly Dictionary<string, SlideOverride> entries;
    private readonly bool hasIdentifiers;

    private OverrideTable(Dictionary<string, SlideOverride> entries, bool hasIdentifiers = false) =>
        (this.entries, this.hasIdentifiers) = (entries, hasIdentifiers);

    public static OverrideTable Empty { get; } = new([]);

    /// <exception cref="LamellaException">The table is missing or invalid; the message lists all errors with their lines.</exception>
    public static OverrideTable Read(string path)
    {
        var table = DelimitedTable.Read(Path.GetDirectoryName(Path.GetFullPath(path))!, new TableMap(Path.GetFileName(path), "slide"));
        var faults = new List<string>();
        if (!table.Has("slide"))
            faults.Add("column 'slide' is missing");
        faults.AddRange(table.Columns.Where(c => c is not ("slide" or "mpp" or "exclude" or "region" or "scenes"))
            .Select(c => $"column '{c}' is unknown"));
        var entries = new Dictionary<string, SlideOverride>(StringComparer.OrdinalIgnoreCase);
        foreach (var row in faults.Count > 0 ? [] : table.Rows)
        {
            string Cell(string column) => table.Has(column) ? table.Cell(row, column) : "";
            if (!entries.TryAdd(Normal(Cell("slide")), new SlideOverride(Mpp(Cell("mpp"), row.Line, faults),
                Flag(Cell("exclude"), row.Line, faults), Box(Cell("region"), row.Line, faults))
            { HasAllScenes = IsAll(Cell("scenes"), row.Line, faults) }))
                faults.Add($"line {row.Line}: the slide is listed twice");
        }

        return faults.Count == 0 ? new OverrideTable(entries) : throw new LamellaException(
            ErrorCodes.SlideTableInvalid, $"Invalid table of overrides '{path}': "
                + $"{string.Join("; ", faults)}.", "Use these columns: slide, mpp (um/px), exclude (yes or no), region (x y width "
                + "height in level-0 pixels), scenes (all).");
    }

    /// <summary>Finds the settings for a slide; null if it has none.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    public SlideOverride? Find(string file) => FindRow(file) is { } row ? entries[row] : null;

    /// <summary>Finds slides in the table that match no file, such as misspelt ones, whose exclusion would have no effect.</summary>
    /// <param name="files">Paths relative to the folder of slides.</param>
    public IReadOnlyList<string> FindUnused(IEnumerable<string> files)
    {
        var names = files.SelectMany(NamesOf).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return [.. entries.Keys.Where(entry => !names.Contains(entry))];
    }

    /// <summary>Groups slides by the row that applies to them; the key is the row's slide.</summary>
    /// <param name="files">Paths relative to the folder of slides.</param>
    internal IEnumerable<IGrouping<string, string>> GroupByRow(IEnumerable<string> files) =>
        files.Where(file => FindRow(file) is not null).GroupBy(file => FindRow(file)!, StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets whether a row names a file with its ending.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    internal bool NamesInFull(string file) => entries.ContainsKey(Normal(file)) || entries.ContainsKey(Path.GetFileName(file));

    /// <summary>Gets the table for slides of an archive, where an identifier's row applies to all its slides.</summary>
    internal OverrideTable ForArchive() => new(entries, hasIdentifiers: true);

    private string? FindRow(string file) => NamesOf(file).FirstOrDefault(entries.ContainsKey);

    private string[] NamesOf(string file)
    {
        string[] names = [Normal(file), Path.GetFileName(file), Path.GetFileNameWithoutExtension(file)];
        return hasIdentifiers ? [.. file.Contains('/') ? names : [], Uri.UnescapeDataString(file.Split('/')[0])] : names;
    }

    private static bool IsAll(string text, int line, List<string> faults)
    {
        var isAll = text.Equals("all", StringComparison.OrdinalIgnoreCase);
        if (!isAll && text.Length > 0)
            faults.Add($"line {line}: scenes '{text}' is not all");
        return isAll;
    }

    private static string Normal(string file) => file.Replace('\\', '/');

    private static double? Mpp(string text, int line, List<string> faults)
    {
        if (text.Length == 0)
            return null;
        if (NumberCell.Parse(text.Replace(',', '.'), '.') is var mpp && Bounds.IsPlausible(mpp, mpp))
            return mpp;
        faults.Add($"line {line}: mpp '{text}' is not a number from {Bounds.MinMicronsPerPixel} to {Bounds.MaxMicronsPerPixel}");
        return null;
    }

    private static bool Flag(string text, int line, List<string> faults)
    {
        switch (text.ToLowerInvariant())
        {
            case "yes" or "true" or "1":
                return true;
            case "" or "no" or "false" or "0":
                return false;
            default:
                faults.Add($"line {line}: exclude '{text}' is not yes or no");
                return false;
        }
    }

    private static (double, double, double, double)? Box(string text, int line, List<string> faults)
    {
        if (text.Length == 0)
            return null;
        var numbers = text.Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries)
            .Select(part => double.TryParse(part, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) ? value : double.NaN)
            .ToArray();
        if (numbers is [>= 0, >= 0, > 0, > 0] && numbers.All(double.IsFinite))
            return (numbers[0], numbers[1], numbers[2], numbers[3]);
        faults.Add($"line {line}: region '{text}' is not x y width height");
        return null;
    }
}
