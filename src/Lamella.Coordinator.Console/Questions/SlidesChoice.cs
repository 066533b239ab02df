namespace Lamella.Coordinator.Console;

/// <summary>What the form for a question says about slides.</summary>
/// <param name="Encoder">The encoder in words; null for a study without slides.</param>
internal sealed record SlidesChoice(string? Encoder, StudyExtraction? Extraction, DeclaredFeatures? DeclaredContract = null)
{
    /// <summary>The choice that keeps the slides of the copied question or study. No encoder has a space in its name.</summary>
    public const string Copied = "as copied";

    /// <summary>The field that names that question or study.</summary>
    public const string CopyField = "copy";

    /// <summary>The choice for features that hospitals have made themselves, and the field that names their encoder.</summary>
    public const string InWords = "in words", WordsField = "encoder-words";

    /// <summary>The fields for the classes of outlines.</summary>
    public const string OutlinesField = "outlines", IgnoredField = "ignored-outlines";

    /// <summary>Chooses the encoder of a new question: one that hospitals can use at once, and the recommended one if they can.</summary>
    public static string ChooseUsual(List<StudyExtraction> shared)
    {
        var trusted = shared.FindAll(offer => offer.Weights?.FindDoubt() is null);
        var recommended = trusted.Find(offer => offer.Weights?.Like == EncoderCatalogue.Recommended.Name);
        return (recommended ?? trusted.FirstOrDefault())?.Encoder ?? StudyExtraction.BuiltInName;
    }

    /// <exception cref="LamellaException">The coordinator has no such encoder.</exception>
    public static async Task<SlidesChoice> ReadAsync(Act act)
    {
        if (act.Find("encoder") is not { } name)
            return new(null, null);
        if (name == InWords)
            return new(act.Find(WordsField) ?? throw Refuse("The features' encoder has no name.", "Enter it").InField(WordsField), null);
        if (name == Copied)
        {
            var earlier = await QuestionStarts.FindAsync(act.Call, act[CopyField]);
            return new(earlier.Encoder, earlier.Extraction, earlier.DeclaredContract);
        }

        // Without a budget, the encoder is named only in words, as in a question's file.
        if (TileBudget.Find(act["budget"]) is not { } budget)
            return new(name, null);
        var chosen = QuestionFile.FindEncoder(name, await act.Client.ListEncodersAsync(CancellationToken.None))
            ?? throw Refuse($"The coordinator does not have the encoder {name} yet.", "Make it available or choose another");
        var read = SplitClasses(act[OutlinesField]);
        var ignored = SplitClasses(act[IgnoredField]);
        if (OutlineClasses.FindFault(read, ignored) is { } fault)
            throw Refuse($"Invalid outlines: {fault}.", "Correct the classes").InField(OutlinesField);
        return new(chosen.Encoder, chosen.WithBudget(budget) with { Outlines = read, IgnoreOutlines = ignored });
    }

    private static ImmutableArray<string>? SplitClasses(string text)
    {
        var classes = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return classes.Length == 0 ? null : [.. classes];
    }

    private static LamellaException Refuse(string fault, string step) =>
        new(ErrorCodes.UsageWrong, fault, $"Nothing was sent. {step} under 'Slides'.");
}
