namespace Lamella.Federation;

/// <summary>The words of an extraction contract, and the line of them that its hash covers. No word ever changes.</summary>
internal static class ContractWords
{
    /// <summary>Gets the scalings of pixels, each with its word in the hash.</summary>
    public static OrderedDictionary<string, string> Scalings { get; } = new()
    {
        ["raw"] = "0..255",
        ["imageNet"] = "imagenet",
        ["unit"] = "0..1",
        ["hOptimus"] = "h-optimus",
        ["clip"] = "clip",
        ["half"] = "half",
        ["lunit"] = "lunit",
        ["hibou"] = "hibou",
    };

    public static string[] Precisions { get; } = [StudyExtraction.Float32, "int8", "fast8"];

    public static string[] TissueMethods { get; } = ["otsu", "saturation", "adaptive", "structure", "gaps"];

    /// <summary>Gets the defects of tiles, in the order in which the hash lists them.</summary>
    public static string[] Defects { get; } = ["blur", "ink", "fold"];

    /// <summary>Writes the <see cref="FeatureContract.Preprocessing"/> of an extraction's bags.</summary>
    public static string DescribePreprocessing(StudyExtraction extraction)
    {
        var sampling = extraction.Sampling switch
        {
            TileSampling.Spread => " spread",
            TileSampling.FirstLook => " first-look",
            _ => "",
        };
        List<string> parts =
        [
            "slide",
            $"rgb {Scalings.GetValueOrDefault(extraction.Scaling, extraction.Scaling)}",
            "resampled exactly",
            $"tissue {extraction.Tissue} {extraction.MinimumTissue:R}",
            $"at most {extraction.MaxTiles}{sampling} seed {extraction.Seed}",
            DescribeStain(extraction.NormaliseTo),
        ];
        if (extraction.LeaveOut is [_, ..] defects)
            parts.Add($"without {string.Join(' ', Defects.Intersect(defects))}");
        if (extraction.Precision != StudyExtraction.Float32)
            parts.Add(extraction.Precision);
        if (extraction.Outlines is { } read)
            parts.Add($"inside outlines {OutlineClasses.Join(read)}");
        if (extraction.IgnoreOutlines is { } ignored)
            parts.Add($"outside outlines {OutlineClasses.Join(ignored)}");
        return string.Join(", ", parts);
    }

    private static string DescribeStain(TargetStain? stain)
    {
        if (stain is null)
            return "stain as it is";
        double[] numbers = [.. stain.Haematoxylin, .. stain.Eosin, stain.MaxHaematoxylin, stain.MaxEosin];
        return $"macenko to {string.Join(' ', numbers.Select(number => $"{number:R}"))}";
    }
}
