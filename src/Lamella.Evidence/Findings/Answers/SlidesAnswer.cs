namespace Lamella.Evidence;

/// <summary>Answers whether the slides add to the clinical data: from the adjusted ratio, or else by comparing two models.</summary>
internal sealed class SlidesAnswer(ReportView view)
{
    public const string Question = "Do the slides add to the clinical data?";

    private readonly StudyProtocol study = view.Study;
    private readonly StudyProtocol model = view.Protocol;
    private readonly ImmutableArray<ReportedFigure> figures = view.Findings.Figures;

    /// <summary>The model with slides minus the one on clinical variables alone; null if unknown.</summary>
    private readonly ArmDifference? difference = view.Figures.ShownModel?.OverClinical;

    private ReportedFigure? Effect => figures.Find(FigureKind.SlideRatio) ?? figures.Find(FigureKind.SlideSlope);

    private string Addition => $"the slides add to {new AdjustmentText(model, dropped: []).ClinicalData}";

    private bool HasHeldOut => !study.Plan.Groups.Further.IsEmpty;

    private HeldOutSlides HeldOut => new(view.Findings);

    private HospitalShare Hospitals => new(difference?.Hospitals, view);

    /// <summary>Gives the figures that decide the answer, in a few sentences.</summary>
    public string Summarise()
    {
        if (model.IsPrivate)
            return view.Findings.Slides!.Sentences[0];

        string?[] sentences = [HeldOut.Group is { } group ? DescribeHeldOut(group) : null, DescribeEffect() ?? DescribeDifference()];
        return string.Join(' ', sentences.OfType<string>());
    }

    /// <summary>Gets the adjusted effect of the slide score as a sentence; null without one.</summary>
    private string? DescribeEffect()
    {
        if (Effect is not { } effect)
            return null;
        var isExact = view.TallyPlan.SlideGain is not null && study.Split is CrossValidation;
        var noun = HasHeldOut ? "training patient" : "patient";
        var whose = HasHeldOut ? "The slide score\u2019s" : "Its";
        var patients = (isExact ? "" : "about ") + ReportFormat.Count(effect.Patients, noun);
        var basis = $"among {patients}, adjusted for {new AdjustmentText(model, view.Course.DroppedColumns).Terms}";
        var level = ReportFormat.Level(effect.Level);
        if (effect.Kind == FigureKind.SlideSlope)
        {
            var change = $"{ReportFormat.Difference(effect.Value)} {new StudyWords(model).UnitOf(model.Task.OutcomeVariables[0])}".Trim();
            return $"{whose} adjusted effect on the outcome is {change} per standard deviation ({level} interval "
                + $"{ReportFormat.Range(effect.Low, effect.High, signed: true)}), {basis}.";
        }

        var range = $"{ReportFormat.Ratio(effect.Low!.Value)} to {ReportFormat.Ratio(effect.High!.Value)}";
        var text = $"{whose} adjusted {ReportFormat.RatioName(study.Task)} is {ReportFormat.Ratio(effect.Value!.Value)} per standard "
            + $"deviation ({level} interval {range}), {basis}.";
        if (view.Figures.SlideEffect!.Class is { } clearest)
            text += $" That is for {ReportFormat.Quote(clearest)}, the clearest class; the interval allows for this choice.";
        return text;
    }

    /// <summary>Gets the answer of a study whose models read no clinical data; null for any other.</summary>
    public static ReportAnswer? ReadUntested(StudyProtocol study)
    {
        var readsClinical = study.EachModel().Any(model => !model.Inputs.Clinical.IsEmpty);
        if (study.Inputs.Bags is null || study.IsEvaluation || readsClinical)
            return null;

        const string Headline = "Not tested: without clinical data, the slides\u2019 gain is not tested, and their ratio is not adjusted.";
        const string Meaning = "The slides may only mirror what is known already, such as the stage.";
        return new ReportAnswer(Question, Headline, [Meaning], VerdictKind.Unknown);
    }

    /// <summary>Gets the answer; null if the study asks for neither figure.</summary>
    public ReportAnswer? Read()
    {
        if (Effect is { } effect)
            return AnswerFromEffect(effect);

        string?[] evidence =
            [figures.FindAbsence(FigureKind.SlideRatio), figures.FindAbsence(FigureKind.SlideSlope), DescribeDifference()];
        var sentences = evidence.OfType<string>().Distinct().ToList();
        if (sentences.Count == 0)
            return null;

        var headline = difference?.Verdict switch
        {
            VerdictKind.Better => Hospitals.Answer("Yes", $"{Addition}."),
            VerdictKind.Worse => Hospitals.Answer("No", "with the slides this model predicts worse than the clinical data alone."),
            null => "This study cannot say whether the slides add to the clinical data.",
            _ => Hospitals.Answer("This study does not show that the slides add to the clinical data."),
        };
        var answer = new ReportAnswer(Question, headline, [.. sentences, .. DescribeHeldOut()], Hospitals.Generalise(difference?.Verdict));
        return HasHeldOut ? HeldOut.Judge(answer, Addition, Addition) : answer;
    }

    /// <summary>Gives the two figures behind a group's difference, after a space; empty unless they add up.</summary>
    private string DescribeBothSides(GroupFindings? group)
    {
        if (group?.ClinicalWithin is not { } clinical || group.Figures.Find(FigureKind.MinusClinicalModel)?.Value is not { } gain)
            return "";
        var setting = view.SettingOf(group.Group);
        var centring = study.Task is RegressionTask ? setting.IfSeveral(", each without its mean error there") : "";
        return $" That is {ReportFormat.Value(clinical + gain)} against {ReportFormat.Value(clinical)}{setting.Within}{centring}.";
    }

    private ReportAnswer AnswerFromEffect(ReportedFigure effect)
    {
        var adjustment = new AdjustmentText(model, view.Course.DroppedColumns);
        var claim = $"the slide score is associated with the outcome beyond {adjustment.Subject}";
        var subject = HasHeldOut ? "Among its training patients, this study" : "This study";
        var headline = effect.Verdict == VerdictKind.Better ? $"Yes: {claim}." : $"{subject} does not show that {claim}.";
        List<string> sentences = [string.Join(' ', [DescribeEffect(), .. adjustment.Describe()])];
        if (effect.Verdict == VerdictKind.Better && TileCountWarning.Of(figures.Find(FigureKind.TileCount)) is not null)
            sentences.Insert(0, "The slides may add only the amount of tissue, because their number of tiles predicts the outcome too.");
        if (effect.Verdict == VerdictKind.Better && view.Course.Artefacts is [var clearest, ..])
            sentences.Insert(0, $"This may be an artefact, because {SlideShortcutText.Name(clearest.Trait)} predicts the outcome too.");
        if (DescribeDifference() is { } text)
            sentences.Add($"The difference in {view.MetricName} is a less sensitive test. {text}");
        var answer = new ReportAnswer(Question, headline, [.. sentences, .. DescribeHeldOut()], effect.Verdict);
        return HasHeldOut ? HeldOut.Judge(answer, claim, Addition) : answer;
    }

    private IEnumerable<string> DescribeHeldOut() => view.Findings.Groups.Skip(1).Select(DescribeHeldOut).OfType<string>();

    private string? DescribeHeldOut(GroupFindings group)
    {
        if (group.SlideTest is { } test)
            return PrivateSlidesAnswer.Describe(test);

        var subject = $"For the {GroupWords.Of(group).Name}";
        var ratio = ShowRatio(group);
        if (HeldOutSlides.FindGain(group) is not { } gain)
            return ratio is null ? null : $"{subject}, {ratio}";

        var conclusion = gain switch
        {
            _ when HeldOutSlides.IsShown(gain) => "The slides improve the prediction there.",
            { High: < 0 } => "The model with slides predicts worse there.",
            _ => "These patients alone do not show a difference.",
        };
        var shown = ReportFormat.WithInterval(new MeanInterval(gain.Value!.Value, gain.Low, gain.High), ReportFormat.Difference);
        var text = $"{subject}, the {view.MetricName} with slides minus that without is {shown}.{DescribeBothSides(group)} {conclusion}";
        return ratio is null ? text : $"{text} For them, {ratio}";
    }

    /// <summary>Gives a held-out group's ratio of the slide score as the end of a sentence; null without one.</summary>
    private string? ShowRatio(GroupFindings group)
    {
        if (HeldOut.FindRatio(group) is not { } ratio)
            return null;

        var estimate = new MeanInterval(ratio.Ratio!.Value, ratio.Low, ratio.High);
        var shown = ReportFormat.WithInterval(estimate, value => ReportFormat.Ratio(value!.Value));
        var terms = view.Findings.EffectsOf(group.Group).Adjusted.Skip(1).Select(term => new StudyWords(model).LabelOf(term.Name));
        var adjusted = ReportFormat.List([.. terms.Distinct()]);
        return $"the slide score has the {ReportFormat.RatioName(study.Task)} {shown}, adjusted for {adjusted}.";
    }

    private string? DescribeDifference()
    {
        if (difference is null)
            return figures.FindAbsence(FigureKind.MinusClinicalModel);

        var finding = $"{view.MetricName} of the {study.Setting.Federated}model with slides minus that on clinical data alone is "
            + ReportFormat.DifferenceWithInterval(difference);
        var patients = Hospitals.WithPatients(difference.Patients, study);
        var text = $"The {finding}, within {patients}.{DescribeBothSides(view.Findings.Groups[0])}";
        return difference.Verdict == VerdictKind.NotShown ? $"{text} {ExplainNotShown(difference)}" : text;
    }

    private string ExplainNotShown(ArmDifference undecided)
    {
        if (undecided.IsAtChance && study.Setting.IsJoint && figures.Find(FigureKind.WithinHospitals) is null)
            return "An answer needs a figure within hospitals that is above chance.";
        if (undecided.IsAtChance)
            return $"The model with slides may be no better than chance{study.Setting.Within}.";
        if (undecided.IsUnfinished)
            return "The regression that is behind had not converged; its report says what helps.";
        return VerdictText.DescribePower(undecided);
    }
}
