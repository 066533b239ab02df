namespace Lamella.Evidence;

/// <summary>
/// Lets the held-out patients answer whether the slides add. They are the harder test, so the training patients' "Yes" stands only if
/// they confirm it (docs/explanations/verdicts.md).
/// </summary>
/// <param name="groups">The held-out groups, the strictest test first.</param>
internal sealed class HeldOutSlides(IReadOnlyList<GroupFindings> groups, ImmutableArray<EffectFindings> effects)
{
    /// <summary>Gets the group that answers: one that refutes the slides, or else the first with a difference. Null for none.</summary>
    public GroupFindings? Group { get; } = groups.FirstOrDefault(group => FindGain(group)?.High < 0)
        ?? groups.FirstOrDefault(group => FindGain(group) is not null);

    /// <summary>Finds the figure of the model with slides minus that of the clinical data alone.</summary>
    public static ReportedFigure? FindGain(GroupFindings group) => group.Figures.Find(FigureKind.MinusClinicalModel);

    /// <summary>Turns the answer of the training patients into that of the study.</summary>
    /// <param name="claim">What a "Yes" claims, without a full stop.</param>
    public ReportAnswer Judge(ReportAnswer ofTraining, string claim)
    {
        var isYes = ofTraining.Verdict == VerdictKind.Better;
        if (Group is null)
            return isYes ? ofTraining with { Headline = $"Among the training patients {claim}; no held-out ones tested it." } : ofTraining;

        var gain = FindGain(Group)!;
        var where = GroupWords.Of(Group.Group).Place;
        if (gain.High < 0)
            return Answer($"No: {where}, the model with slides predicts worse than the clinical data alone.", VerdictKind.Worse);
        if (isYes && IsConfirmed(gain))
            return Answer($"Yes: {claim}, also {where}.", VerdictKind.Better);
        if (isYes)
            return Answer($"Not confirmed {where}: only the training patients show that the slides add.", VerdictKind.NotShown);
        if (gain.Low > 0)
            return Answer($"The slides improve the prediction {where}, but the training patients do not show it.", VerdictKind.NotShown);
        return ofTraining;

        ReportAnswer Answer(string headline, VerdictKind verdict) => ofTraining with { Headline = headline, Verdict = verdict };
    }

    /// <summary>Finds the adjusted ratio of the slide score in a group; null without one.</summary>
    public Effect? FindRatio(GroupFindings group)
    {
        var ofGroup = effects.FirstOrDefault(one => one.Group == group.Group);
        return ofGroup is { HasSlideScore: true, Adjusted: [{ Ratio: not null } slides, ..] } ? slides : null;
    }

    /// <summary>The ratio is the more sensitive test, but it confirms nothing where the prediction does not gain.</summary>
    private bool IsConfirmed(ReportedFigure gain) => gain.Low > 0 || (gain.Value > 0 && FindRatio(Group!)?.Low > 1);
}
