namespace Lamella.Evidence;

/// <summary>
/// Lets the held-out patients answer whether the slides add. They are the harder test, so the training patients' "Yes" stands only if
/// they confirm it (docs/explanations/verdicts.md).
/// </summary>
internal sealed class HeldOutSlides(ReportFindings findings)
{
    /// <summary>Gets the group that answers: one that refutes the slides, or else the first with a gain or a ratio.</summary>
    public GroupFindings? Group => findings.Groups.Skip(1).FirstOrDefault(group => FindGain(group)?.High < 0)
        ?? findings.Groups.Skip(1).FirstOrDefault(group => FindGain(group) is not null || group.SlideTest is not null)
        ?? findings.Groups.Skip(1).FirstOrDefault(group => FindRatio(group) is not null);

    /// <summary>Finds the figure of the model with slides minus that of the clinical data alone.</summary>
    public static ReportedFigure? FindGain(GroupFindings group) => group.Figures.Find(FigureKind.MinusClinicalModel);

    /// <summary>Gets whether a gain is shown. A limit that is printed as 0.000 does not count.</summary>
    public static bool IsShown(ReportedFigure? gain) => gain?.Low >= 0.0005;

    /// <summary>Turns the answer of the training patients into that of the study. Only a gain in prediction confirms a "Yes".</summary>
    /// <param name="claim">What their "Yes" claims, without a full stop.</param>
    /// <param name="addition">What a confirmed "Yes" claims.</param>
    public ReportAnswer Judge(ReportAnswer ofTraining, string claim, string addition)
    {
        var isYes = ofTraining.Verdict == VerdictKind.Better;
        if (Group is null)
            return isYes ? Restate(VerdictKind.NotShown, $"Among the training patients {claim}; no held-out figure tests it.") : ofTraining;

        var where = GroupWords.Of(Group).Place;
        var gain = FindGain(Group);
        if (gain?.High < 0)
            return Restate(VerdictKind.Worse, $"No: {where}, the model with slides predicts worse than the clinical data alone.");

        var isShown = IsShown(gain) || Group.SlideTest?.Z > Interval.Z95;
        if (isShown && isYes)
            return Restate(VerdictKind.Better, $"Yes: {addition}, also {where}.");
        if (isShown)
            return Restate(VerdictKind.NotShown, $"The slides improve the prediction {where}, but the training patients do not show it.");
        if (!isYes)
            return ofTraining;

        var headline = FindRatio(Group)?.Low > 1
            ? $"The slide score is associated with the outcome {where}, but a better prediction is not shown."
            : $"Not confirmed {where}: only the training patients show that the slides add.";
        return Restate(VerdictKind.NotShown, headline);

        ReportAnswer Restate(VerdictKind verdict, string words) => ofTraining with { Headline = words, Verdict = verdict };
    }

    /// <summary>Finds the adjusted ratio of the slide score in a group; null without one.</summary>
    public Effect? FindRatio(GroupFindings group)
    {
        var ofGroup = findings.Effects.FirstOrDefault(one => one.Group == group.Group);
        return ofGroup is { HasSlideScore: true, Adjusted: [{ Ratio: not null } slides, ..] } ? slides : null;
    }
}
