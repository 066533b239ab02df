namespace Lamella.Evidence;

/// <summary>Answers whether the slides add to the clinical data: from the adjusted ratio, or else by comparing two models.</summary>
internal sealed class SlidesAnswer(StudyProtocol study, StudyComparisons comparisons, ImmutableArray<ReportedFigure> figures)
{
    private const string Question = "Do the slides add to the clinical data?";

    private readonly string metric = ReportFormat.Metric(comparisons.Metric);

    /// <summary>The model with slides minus the one on clinical variables alone; null if unknown.</summary>
    private readonly ArmComparison? difference = comparisons.FindShownModel()?.OverClinical;

    private HospitalShare Hospitals => new(difference?.Sites, study);

    /// <summary>Gets the adjusted ratio as a sentence.</summary>
    public static string DescribeRatio(ReportedFigure ratio, TaskSpec task)
    {
        var range = $"{ReportFormat.Ratio(ratio.Low!.Value)} to {ReportFormat.Ratio(ratio.High!.Value)}";
        return $"Its adjusted {ReportFormat.RatioName(task)} is {ReportFormat.Ratio(ratio.Value!.Value)} per standard deviation "
            + $"({ReportFormat.Level(ratio.Level)} interval {range}), among about {ratio.Patients:#,0} patients.";
    }

    /// <summary>Gets the answer; null if the study asks for neither figure.</summary>
    public ReportAnswer? Read()
    {
        if (figures.Find(FigureKind.SlideRatio) is { } ratio)
            return AnswerFromRatio(ratio);

        string?[] evidence = [figures.FindAbsence(FigureKind.SlideRatio), DescribeDifference()];
        var sentences = evidence.OfType<string>().Distinct().ToList();
        if (sentences.Count == 0)
            return null;

        var headline = difference?.Verdict switch
        {
            VerdictKind.Better => Hospitals.Answer("Yes", "the slides add to the clinical data."),
            VerdictKind.Worse => Hospitals.Answer("No", "with the slides this model predicts worse than the clinical data alone."),
            null => "This study cannot say whether the slides add to the clinical data.",
            _ => Hospitals.Answer("This study does not show that the slides add to the clinical data."),
        };
        return new ReportAnswer(Question, headline, sentences, Hospitals.Generalise(difference?.Verdict));
    }

    private ReportAnswer AnswerFromRatio(ReportedFigure ratio)
    {
        var claim = $"the slide score is associated with the outcome beyond {ReportFormat.List(comparisons.SlideEffect!.AdjustedFor)}.";
        var headline = ratio.Verdict == VerdictKind.Better ? $"Yes: {claim}" : $"This study does not show that {claim}";
        List<string> sentences = [$"{DescribeRatio(ratio, study.Task)} Slides can mirror a variable that is not in this list."];
        if (DescribeDifference() is { } text)
            sentences.Add($"The difference in {metric} is a less sensitive test. {text}");
        return new ReportAnswer(Question, headline, sentences, ratio.Verdict);
    }

    private string? DescribeDifference()
    {
        if (difference is null)
            return figures.FindAbsence(FigureKind.MinusClinicalModel);

        var finding = $"{metric} of the federated model with slides minus that on clinical data alone is "
            + ReportFormat.DifferenceWithInterval(difference);
        var seeds = ReportFormat.Count(difference.PerSeed.Length, "seed");
        var text = study.Plan.HasTotals
            ? $"The {finding}, within {Hospitals.WithPatients(difference.N, study)}."
            : $"On the same test patients, the {finding}, averaged over {Hospitals} and {seeds}.";
        return difference.Verdict == VerdictKind.NotShown ? $"{text} {ExplainNotShown(difference)}" : text;
    }

    private string ExplainNotShown(ArmComparison undecided)
    {
        if (VerdictText.HasTooFewSeeds(study, undecided))
            return $"An answer needs at least {MeanDifference.MinSeeds} seeds.";
        if (undecided.IsAtChance is true)
            return "The model with slides may be no better than chance within hospitals.";
        if (undecided.IsUnfinished is true)
            return "The training of one of the two had not come to its end; its report says what helps.";
        return VerdictText.DescribePower(undecided);
    }
}
