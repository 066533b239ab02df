namespace Lamella.Pathology;

/// <summary>
/// The hash of everything that a slide's bag is made from. Bags and catalogues store it, and a slide is encoded again when it differs: the
/// hashed words must never change.
/// </summary>
/// <param name="Hash">The hash for a new bag.</param>
/// <param name="FirstHash">The hash that the first release stored for the same inputs.</param>
internal readonly record struct SlideInputs(string Hash, string FirstHash)
{
    private static readonly (string Word, string FirstWord, Func<QualityOptions, double> Read)[] Thresholds =
    [
        ("MinMicronsPerPixel", "FinestResolution", q => q.MinMicronsPerPixel),
        ("MaxMicronsPerPixel", "CoarsestResolution", q => q.MaxMicronsPerPixel),
        ("MaxPixelAspect", "LargestPixelAspect", q => q.MaxPixelAspect),
        ("CoarseFactor", "CoarseFactor", q => q.CoarseFactor),
        ("RefusedCoarseFactor", "RefusedCoarseFactor", q => q.RefusedCoarseFactor),
        ("MaxLevelStep", "LargestLevelStep", q => q.MaxLevelStep),
        ("SingleLevelSide", "SingleLevelSide", q => q.SingleLevelSide),
        ("MinTissueSquareMillimetres", "LittleTissue", q => q.MinTissueSquareMillimetres),
        ("MinTiles", "FewTiles", q => q.MinTiles),
        ("MinFocus", "SoftFocus", q => q.MinFocus),
        ("MinUsableFocus", "NoFocus", q => q.MinUsableFocus),
        ("PenWarning", "PenWarning", q => q.PenWarning),
        ("PenRefused", "PenRefused", q => q.PenRefused),
        ("BlackWarning", "BlackWarning", q => q.BlackWarning),
        ("BlackRefused", "BlackRefused", q => q.BlackRefused),
        ("BlankWhiteShare", "Blank", q => q.BlankWhiteShare),
    ];

    /// <summary>Calculates the hashes for one slide of a job.</summary>
    /// <param name="contract">Hash of the job's feature contract.</param>
    /// <param name="slide">The slide's pseudonym, which stands for its content.</param>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <param name="uploaded">The hash of the outlines that replace the slide's region file; null for none.</param>
    public static SlideInputs Of(ExtractionJob job, string contract, string slide, string file, string? uploaded)
    {
        var regions = job.FindRegions(file) is { } path ? FileDigest.Sha256(path) : "";
        if (uploaded is not null)
            regions = $"uploaded {uploaded}";
        return Of(string.Join('\n', slide, contract, Number(job.MicronsPerPixel), Describe(job.Overrides.Find(file)), regions,
            job.TruthClass), job.Quality);
    }

    /// <summary>Gets whether a row was made with these settings, the usual thresholds, and neither a region file nor labels.</summary>
    public static bool MatchesWithoutRegions(SlideRecord row, string contract, double? micronsPerPixel, SlideOverride? settings)
    {
        var inputs = Of(string.Join('\n', row.Slide, contract, Number(micronsPerPixel), Describe(settings), "", ""), new QualityOptions());
        return row.Inputs == inputs.Hash || row.Inputs == inputs.FirstHash;
    }

    /// <summary>Calculates the hashes of some lines and the thresholds.</summary>
    public static SlideInputs Of(string lines, QualityOptions quality)
    {
        string HashWith(IEnumerable<string> words)
        {
            var thresholds = string.Join(", ", words.Zip(Thresholds, (word, threshold) => $"{word} = {Number(threshold.Read(quality))}"));
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{lines}\nQualityOptions {{ {thresholds} }}")));
        }

        return new SlideInputs(HashWith(Thresholds.Select(t => t.Word)), HashWith(Thresholds.Select(t => t.FirstWord)));
    }

    private static string Describe(SlideOverride? settings)
    {
        if (settings is null)
            return "";
        var region = settings.Region is { } r ? $"({Number(r.X)}, {Number(r.Y)}, {Number(r.Width)}, {Number(r.Height)})" : "";
        return $"SlideOverride {{ MicronsPerPixel = {Number(settings.MicronsPerPixel)}, Exclude = {(settings.Exclude ? "True" : "False")}, "
            + $"Region = {region} }}{(settings.HasAllScenes ? " all scenes" : "")}";
    }

    private static string Number(double? value) => value?.ToString("R", CultureInfo.InvariantCulture) ?? "";
}
