namespace Lamella.Evidence;

/// <summary>The hospitals behind a mean, beside all that it could have included.</summary>
internal readonly record struct HospitalShare(int InMean, int All)
{
    /// <param name="inMean">The hospitals in the mean; null if there is no mean.</param>
    public HospitalShare(int? inMean, ReportView view)
        : this(inMean ?? CountMain(view), CountMain(view))
    {
    }

    public bool IsPart => InMean < All;

    /// <summary>Gets whether the mean leaves out most hospitals, and so cannot answer for the study.</summary>
    public bool IsMinority => 2 * InMean < All;

    /// <summary>Gets an answer with a yes or no. That of a minority names it first, and has neither word.</summary>
    /// <param name="answer">The sentence, which starts in lower case.</param>
    public string Answer(string word, string answer) => IsMinority ? Answer($"There, {answer}") : $"{word}: {answer}";

    /// <summary>Gets an answer without a yes or no.</summary>
    public string Answer(string answer) =>
        IsMinority ? $"Only {this} could be compared; {char.ToLowerInvariant(answer[0])}{answer[1..]}" : answer;

    /// <summary>Gets what the verdict of these hospitals shows for the whole study.</summary>
    public VerdictKind? Generalise(VerdictKind? verdict) => IsMinority ? VerdictKind.NotShown : verdict;

    /// <summary>Names the hospitals and their patients in the totals. Only a whole cross-validation has an exact count.</summary>
    public string WithPatients(int patients, StudyProtocol protocol)
    {
        // A withheld number is 0.
        if (patients == 0)
            return $"{this}";
        var isExact = protocol.IsPooled || (!IsPart && protocol.TestsEveryPatient);
        var counted = (isExact ? "" : "about ") + ReportFormat.Count(patients, "patient");
        return protocol.Setting.IsJoint ? $"{this} with {counted}" : $"the same {counted}";
    }

    public override string ToString() => IsPart ? $"{InMean} of {All} hospitals" : ReportFormat.Count(InMean, "hospital");

    private static int CountMain(ReportView view) => view.Protocol.MainSites.Except(view.Course.AbsentHospitals).Count();
}
