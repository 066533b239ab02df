namespace Lamella.Site;

/// <summary>Puts an <see cref="ExtractionTrial"/> into words.</summary>
internal static class ExtractionTrialText
{
    public static string Describe(this ExtractionTrial trial)
    {
        if (trial.Slides == 0)
            return "The trial found no slides that remain to be extracted.";
        var estimate = $"Extracting {Readable.Counted(trial.Slides, "slide")} with about {Readable.Counted(trial.Tiles, "tile")} will take "
            + $"about {DurationText.Format(trial.Time)}.";
        if (trial.AllowsTf32)
            return $"{estimate} TF32 hardly changes the features of these tiles, so the GPU uses it, and may be faster.";
        if (trial.Cosine is not { } cosine)
            return estimate;
        return $"{estimate} On some of these tiles, the centred cosine between 8 bits and float32 is {cosine:F3}, where 1 is the best.";
    }
}
