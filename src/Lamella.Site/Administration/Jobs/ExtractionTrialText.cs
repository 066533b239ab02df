namespace Lamella.Site;

/// <summary>Puts an <see cref="ExtractionTrial"/> into words.</summary>
internal static class ExtractionTrialText
{
    public static string Describe(this ExtractionTrial trial)
    {
        if (trial.Slides == 0)
            return "The trial found no slides that remain to be extracted.";
        var device = trial.Device is null ? "" : $", on {PrintableText.Of(trial.Device)}";
        var estimate = $"Extracting {Readable.Counted(trial.Slides, "slide")} with about {Readable.Counted(trial.Tiles, "tile")} will take "
            + $"about {DurationText.Format(trial.Time)}{device}.";
        if (trial.Cosine is not { } cosine)
            return estimate;
        return $"{estimate} On some of these tiles, the centred cosine to float32 is {cosine:F3}, where 1 is the best.";
    }
}
