namespace Lamella.Evidence;

/// <summary>The hospitals behind a mean, beside all that it could have included.</summary>
internal readonly record struct HospitalShare(int InMean, int All)
{
    /// <param name="inMean">The hospitals in the mean; null if there is no mean.</param>
    public HospitalShare(int? inMean, StudyProtocol protocol) : this(inMean ?? protocol.MainSites.Length, protocol.MainSites.Length)
    {
    }

    public bool IsPart => InMean < All;

    /// <summary>Gets whether the mean leaves out most hospitals, and so cannot answer for the study.</summary>
    public bool IsMinority => 2 * InMean < All;

    /// <summary>Gets an answer in one line. That of a minority names it first, and has no plain yes or no.</summary>
    /// <param name="word">Yes or No; null for an answer without either.</param>
    /// <param name="answer">The sentence; after a word, it starts in lower case.</param>
    public string Answer(string? word, string answer) => !IsMinority ? word is null ? answer : $"{word}: {answer}"
        : $"Only {this} could be compared. {(word is null ? "" : "There, ")}{answer}";

    /// <summary>Gets the style of an answer's box, which has a colour only if the answer is about most hospitals.</summary>
    public string GetStyle(VerdictKind? kind) => $"verdict {(IsMinority ? VerdictKind.NotShown : kind)}".ToLowerInvariant();

    public override string ToString() => IsPart ? $"{InMean} of {All} hospitals" : ReportFormat.Count(InMean, "hospital");
}
