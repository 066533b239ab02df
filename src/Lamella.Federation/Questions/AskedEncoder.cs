namespace Lamella.Federation;

/// <summary>
/// Compares extracted slides with a question that names its encoder only in words. Words prove nothing, so the result is a warning.
/// </summary>
internal static class AskedEncoder
{
    /// <summary>Gets whether words name the built-in encoder.</summary>
    public static bool IsBuiltIn(string words) =>
        string.Concat(words.Where(char.IsLetter)).Contains("builtin", StringComparison.OrdinalIgnoreCase);

    /// <summary>Warns a data steward, whose hospital knows what its bags state; null if they fit the words.</summary>
    /// <param name="used">The bags' <see cref="FeatureContract.EncoderSha256"/>.</param>
    public static string? WarnSteward(StudyQuestion question, string? used)
    {
        if (question is not { Contract: null, Updates: null, Encoder: { } words } || used is null)
            return null;
        if (used.Equals(words, StringComparison.OrdinalIgnoreCase) || (IsBuiltIn(used) && IsBuiltIn(words)))
            return null;
        if (IsBuiltIn(used) || IsBuiltIn(words))
        {
            var own = IsBuiltIn(used) ? "the built-in encoder" : "another encoder";
            return $"The question asks for the encoder '{words}', but these slides were extracted with {own}. "
                + "Ask the researcher before you answer.";
        }

        return $"The question names its encoder only in words: '{words}'. These slides were extracted with '{Readable.Hash(used)}'. "
            + "Check that this is the same one.";
    }

    /// <summary>Warns a data steward if no hospital that has answered has her contract; else null.</summary>
    public static string? CompareWithOthers(QuestionState asked, SiteId site, ExtractedSlides own)
    {
        var answers = asked.Question.Sites.Where(other => other.Id != site).Select(other => asked.AnswerOf(other.Id));
        var others = answers.Select(answer => answer?.Counts?.Slides).OfType<ExtractedSlides>().ToList();
        if (others.Count == 0 || others.Exists(other => other.Contract == own.Contract))
            return null;
        return $"These slides have another contract than those of the hospitals that have answered. {own.DescribeDifference(others[0])} "
            + "A study takes only one contract, so ask the researcher before you answer.";
    }

    /// <summary>Warns a researcher, who learns only the number of features; null if that does not contradict the words.</summary>
    public static string? WarnResearcher(StudyQuestion question, ExtractedSlides? slides)
    {
        if (question is not { Contract: null, Updates: null, Encoder: { } words } || slides is null)
            return null;
        var looksBuiltIn = slides.Dimension == StudyExtraction.BuiltInDimension;
        if (IsBuiltIn(words) && !looksBuiltIn)
            return $"The question asks for the built-in encoder, but the slides have the {slides.Dimension} features of another encoder.";
        if (EncoderCatalogue.Find(words) is { } named && looksBuiltIn)
            return $"The question asks for {named.Name}, but the slides have {slides.Dimension} features, as the built-in encoder gives.";
        return null;
    }
}
