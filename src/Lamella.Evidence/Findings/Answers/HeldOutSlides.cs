namespace Lamella.Evidence;

/// <summary>
/// Lets the held-out patients answer whether the slides add. They are the harder test, so the training patients' "Yes" stands only if
/// they confirm it (docs/explanations/verdicts.md).
/// </summary>
internal sealed class HeldOutSlides(ReportFindings findings)
{
    /// <summary>Gets the group that answers: one that refutes the slides, or else the first with a difference. Null for none.</summary>
    public GroupFindings? Group { get; } = findings.Groups.Skip(1).FirstOrDefault(group => FindGain(group)?.High < 0)
        ?? findings.Groups.Skip(1).FirstOrDefault(group => FindGain(group) is not null);

    /// <summary>Finds the figure of the model with slides minus that of the clinical data alone.</summary>
    public static ReportedFigure? FindGain(GroupFindings group) => group.Figures.Find(FigureKind.MinusClinicalModel);

    /// <summary>Turns the answer of the training patients into that of the study.</summary>
    /// <param name="claim">What a "Yes" claims, without a full stop.</param>
    public ReportAnswer Judge(ReportAnswer ofTraining, string claim)
    {
        if (Group is null)
            return JudgeByRatio(ofTraining, claim);

        var isYes = ofTraining.Verdict == VerdictKind.Better;
        var gain = FindGain(Group)!;
        var where = GroupWords.Of(Group).Place;
        if (gain.High < 0)
        {
            var refuted = $"No: {where}, the model with slides predicts worse than the clinical data alone.";
            return Restate(ofTraining, VerdictKind.Worse, refuted);
        }

        if (isYes)
            return Confirm(ofTraining, claim, where, IsConfirmed(gain));
        if (gain.Low is not > 0)
            return ofTraining;

        var onlyHeldOut = $"The slides improve the prediction {where}, but the training patients do not show it.";
        return Restate(ofTraining, VerdictKind.NotShown, onlyHeldOut);
    }

    /// <summary>Finds the adjusted ratio of the slide score in a group; null without one.</summary>
    public Effect? FindRatio(GroupFindings group)
    {
        var ofGroup = findings.Effects.FirstOrDefault(one => one.Group == group.Group);
        return ofGroup is { HasSlideScore: true, Adjusted: [{ Ratio: not null } slides, ..] } ? slides : null;
    }

    private static ReportAnswer Restate(ReportAnswer answer, VerdictKind verdict, string headline) =>
        answer with { Headline = headline, Verdict = verdict };

    private static ReportAnswer Confirm(ReportAnswer yes, string claim, string where, bool isConfirmed) => isConfirmed
        ? Restate(yes, VerdictKind.Better, $"Yes: {claim}, also {where}.")
        : Restate(yes, VerdictKind.NotShown, $"Not confirmed {where}: only the training patients show that the slides add.");

    /// <summary>Without a model on the clinical data alone, only a group's ratio can confirm the training patients.</summary>
    private ReportAnswer JudgeByRatio(ReportAnswer ofTraining, string claim)
    {
        if (ofTraining.Verdict != VerdictKind.Better)
            return ofTraining;
        if (findings.Groups.Skip(1).FirstOrDefault(group => FindRatio(group) is not null) is { } tested)
            return Confirm(ofTraining, claim, GroupWords.Of(tested).Place, isConfirmed: FindRatio(tested)!.Low > 1);

        const string Reason = "Held-out patients can test that only if they are enough, and if the study also has a model on the clinical "
            + "data alone. A draft has one, unless its head is a regression.";
        var untested = Restate(ofTraining, VerdictKind.NotShown, $"Among the training patients {claim}; no held-out ones tested it.");
        return untested with { Sentences = [.. ofTraining.Sentences, Reason] };
    }

    /// <summary>The ratio is the more sensitive test, but it confirms nothing where the prediction does not gain.</summary>
    private bool IsConfirmed(ReportedFigure gain) => gain.Low > 0 || (gain.Value > 0 && FindRatio(Group!)?.Low > 1);
}
