namespace Lamella.Evidence;

/// <summary>Answers from the totals how well the model predicts. The strictest test that has a figure leads.</summary>
internal sealed class AccuracyAnswer(ReportView view)
{
    public const string Question = "How well does the model predict?";

    /// <summary>A figure that is less above the one within hospitals owes little to the hospitals.</summary>
    private const double MinHospitalGain = 0.03;

    /// <summary>Hospitals differ if the figure over all patients lies this far from the one within hospitals.</summary>
    private const double MinHospitalGap = 0.02;

    /// <summary>The hospitals' mean errors are named where they cost more R squared than this.</summary>
    private const double MinOffsetLoss = 0.1;

    private static readonly FigureKind[] Kinds = [.. GroupWords.HeldOut.Select(words => words.Kind), FigureKind.Overall];

    private readonly StudyProtocol protocol = view.Protocol;
    private readonly ImmutableArray<ReportedFigure> figures = view.Findings.Figures;
    private readonly double chance = ReportFormat.Chance(view.Metric);

    /// <summary>Gets whether guessing may do as well as the leading figure.</summary>
    public bool IsNegative => Kinds.Select(view.FindAccuracy).FirstOrDefault(figure => figure is not null)?.Low <= chance;

    public ReportAnswer Read()
    {
        var known = Kinds.Select(view.FindAccuracy).OfType<ReportedFigure>().ToList();
        var paragraphs = new List<IEnumerable<string>>();
        var headline = $"This study has no {view.MetricName} over all patients.";
        if (known is [var lead, ..])
        {
            headline = DescribeFigure(lead);
            var group = view.FindGroup(lead.Kind);
            var meaning = Explain(lead.Value!.Value);
            if (IsMostlyNoise(lead))
            {
                meaning = [];
                headline += " This figure is mostly noise.";
                if (figures.Find(FigureKind.Overall) is { } overall && !IsMostlyNoise(overall))
                    headline += $" At the training hospitals, it is {ReportFormat.ValueWithInterval(overall)}.";
            }

            paragraphs.Add([.. OutcomeText.Describe(protocol, group), .. meaning]);
            paragraphs.Add([.. DescribeTest(lead.Kind), .. DescribeWithin(lead), .. DescribeSingleInputs(group)]);
            paragraphs.Add(group is null ? [] : new CalibrationText(protocol, group.Curves).Describe(group.Rescaling));
        }

        foreach (var other in known.Skip(1))
            paragraphs.Add([DescribeFigure(other), .. DescribeTest(other.Kind), .. DescribeWithin(other)]);
        paragraphs.Add(DescribeLeftOut());
        paragraphs.Add(DescribeAbsent(FigureKind.Overall));
        paragraphs.AddRange(GroupWords.HeldOut.Select(words => DescribeAbsent(words.Kind)));
        if (known.Count == 0)
            paragraphs.Add([.. OutcomeText.Describe(protocol, group: null), .. PointToHospitals()]);

        var texts = paragraphs.Select(sentences => string.Join(' ', sentences)).Where(text => text.Length > 0);
        return new ReportAnswer(Question, headline, [.. texts], Verdict: null);
    }

    private bool IsOnlyWithin(ReportedFigure figure) => figures.Find(figure.Kind) is null;

    private string DescribeFigure(ReportedFigure figure)
    {
        var sentence = StateFigure(figure);
        return IsOnlyWithin(figure) ? $"Within hospitals, {sentence}" : ReportFormat.Capital(sentence);
    }

    private bool IsPrivate(FigureKind kind) => view.FindGroup(kind)?.Totals.IsPrivate is true;

    /// <summary>Gets a clause; empty for a figure without noise.</summary>
    private string DescribeNoise(ReportedFigure figure) =>
        !IsOnlyWithin(figure) && view.FindGroup(figure.Kind)?.Totals.FigureNoise is { } noise
            ? $", with noise of standard deviation {noise:0.000}"
            : "";

    private string StateFigure(ReportedFigure figure)
    {
        var patients = (IsPrivate(figure.Kind) ? "roughly " : "") + ReportFormat.Count(figure.Patients, "patient");
        var reached = $"reached {view.MetricName} {ReportFormat.ValueWithInterval(figure)}";
        var result =
            $"{ModelWords.NameByInputs(protocol)} {reached}{DescribeClasses(figure)}{DescribeNoise(figure)}{DescribeDoubt(figure)}.";
        var whose = protocol.Setting.IfSeveral($" of {ReportFormat.Count(figure.Hospitals, "hospital")}");
        if (figure.Kind == FigureKind.TestSet)
            return $"on the test set of {patients}{whose}, the released {result}";
        if (figure.Kind == FigureKind.External && !protocol.AddedCohorts.IsEmpty)
            return $"on the {patients} of the external cohort, the released {result}";
        if (figure.Kind == FigureKind.External)
            return $"on the {patients} of {new HospitalShare(figure.Hospitals, CountExternal())} that did not train, the released {result}";

        var hospitals = new HospitalShare(figure.Hospitals, view);
        var article = hospitals.IsPart ? "the" : "all";
        return $"over {article} {DescribeMainPatients(figure.Patients, hospitals)}, the {result}";
    }

    private IEnumerable<string> DescribeLeftOut()
    {
        if (view.Figures.LeftOut is not { } figure)
            yield break;

        yield return $"In folds that keep each hospital whole, no model had seen the hospital that tested it. There the {view.MetricName} "
            + $"within hospitals is {ReportFormat.Value(figure.Value)} (95 % interval {ReportFormat.Range(figure.Low, figure.High)}).";
    }

    private string DescribeMainPatients(int patients, HospitalShare hospitals)
    {
        if (protocol.IsPrivate)
            return $"{(protocol.IsEvaluation ? "" : "training ")}patients (about {patients:#,0}) of {hospitals}";

        var whose = protocol.Setting.IfSeveral($" of {hospitals}");
        if (protocol.Split is CrossValidation { TestSet: true })
            return $"{patients:#,0} training patients{whose}";

        var counted = protocol.TestsEveryPatient ? ReportFormat.Count(patients, "patient") : $"test patients (about {patients:#,0})";
        return $"{counted}{whose}{(CountExternal() > 0 ? " that trained" : "")}";
    }

    /// <summary>Says what the task's first metric means.</summary>
    private IEnumerable<string> Explain(double value)
    {
        if (protocol.Task is RegressionTask)
            return ["R\u00B2 is the share of the variation that the model explains: 1 is perfect, and predicting the mean gives 0."];
        var words = new StudyWords(protocol);
        var pair = protocol.Task switch
        {
            SurvivalTask => "of two patients, the model gave the higher risk to the one whose event came first",
            MulticlassTask => "of one patient of a class and one of another, the model gave the first the higher score for that class",
            _ => $"of one patient with {ReportFormat.Quote(words.PositiveClass)} and one with {ReportFormat.Quote(words.NegativeClass)}, "
                + "the model gave the first the higher score",
        };
        return [$"What the figure means: {pair} in about {Math.Round(100 * value):0} of 100 pairs. Tossing a coin gives 50."];
    }

    /// <summary>Gets whether noise makes an interval wider than the way from guessing to a perfect model.</summary>
    private bool IsMostlyNoise(ReportedFigure figure) => IsPrivate(figure.Kind) && figure.High - figure.Low > 1 - chance;

    /// <summary>Says how the patients of a figure were tested.</summary>
    private IEnumerable<string> DescribeTest(FigureKind kind)
    {
        const string OutOfFold = "In this cross-validation, each patient was tested by a model that had not seen them.";
        if (kind == FigureKind.Overall && protocol.Split is CrossValidation)
            yield return IsPrivate(kind) ? GuaranteeTexts.Testing : OutOfFold;
        if (IsPrivate(kind))
            yield return "The noise is that of differential privacy, and the interval includes it.";
        if (IsPrivate(kind) && protocol.Task is RegressionTask)
            yield return "It also makes large errors count less.";
    }

    private int CountExternal() => FigureList.ListExternalSites(protocol).Except(view.Course.AbsentHospitals).Count();

    /// <summary>Gets a clause if the patients lack some of the model's classes, which the figure then does not test.</summary>
    private string DescribeClasses(ReportedFigure figure)
    {
        var tested = view.FindGroup(figure.Kind)?.Curves.Classes.Length ?? 0;
        if (protocol.Task is not MulticlassTask task || tested == 0 || tested == task.Classes.Length)
            return "";
        return $" for the {tested} of its {task.Classes.Length} classes that these patients have";
    }

    /// <summary>Gets a clause if a figure does not beat chance, or if hospitals differ enough to change it.</summary>
    private string DescribeDoubt(ReportedFigure figure)
    {
        var within = figure.Hospitals < 2 ? null : view.FindWithin(figure.Kind);
        var isForecast = within is not null && IsBetterForecast(within, figure);
        var clause = $"within hospitals it is {ReportFormat.Value(within?.Value)}";

        // Hospitals that were left out forecast a new one better still.
        var forecast = isForecast && view.Figures.LeftOut is null ? ", the better forecast for a new hospital" : "";
        var ofDifference = isForecast ? $"; {clause}{forecast}" : "";
        if (figure.Low <= chance)
            return (figure.High < chance ? ", which is worse than guessing" : ", so guessing may do as well") + ofDifference;
        if (within is null)
            return "";

        var hospitalGain = figure.Value - within.Value;
        if (hospitalGain > (figure.Value - chance) / 2)
            return $", which mostly reflects the hospital: {clause}{forecast}";
        if (hospitalGain > MinHospitalGain && within.Low <= chance)
            return $", which may reflect the hospital: {clause}{forecast}, and may be chance";
        return ofDifference;
    }

    /// <summary>Gets whether hospitals differ, in a study in which no held-out patients say how a new hospital would fare.</summary>
    private bool IsBetterForecast(ReportedFigure within, ReportedFigure figure)
    {
        var isCrossValidated = figure.Kind == FigureKind.Overall && protocol.Plan.Groups.Main == PatientGroup.Development;
        if (!isCrossValidated || GroupWords.HeldOut.Any(words => view.FindAccuracy(words.Kind) is not null))
            return false;

        // R squared within hospitals forgives the mean error, which a new hospital would have. So only a lower one is a forecast.
        var gap = figure.Value!.Value - within.Value!.Value;
        return (protocol.Task is RegressionTask ? gap : Math.Abs(gap)) >= MinHospitalGap;
    }

    private IEnumerable<string> DescribeSingleInputs(GroupFindings? group)
    {
        if (group?.Figures.Find(FigureKind.SlidesAlone) is not { } slides)
            yield break;

        yield return $"A regression on the slides alone gave {view.MetricName} {ReportFormat.ValueWithInterval(slides)}.";
        if (group.Figures.Find(FigureKind.ClinicalModel) is { } clinical)
            yield return $"The clinical data alone gave {ReportFormat.ValueWithInterval(clinical)}.";
    }

    private IEnumerable<string> DescribeWithin(ReportedFigure figure)
    {
        if (figure.Hospitals < 2 || IsOnlyWithin(figure))
            yield break;
        if (view.FindWithin(figure.Kind) is not { } within)
        {
            if (view.FindGroup(figure.Kind) is not null && !IsPrivate(figure.Kind))
                yield return "A figure within hospitals would need more patients of the same hospital who differ in outcome.";
            yield break;
        }

        yield return "Within hospitals, where a model gains nothing by recognising the hospital, it reached "
            + $"{ReportFormat.ValueWithInterval(within)}.";
        if (protocol.Task is not RegressionTask)
            yield break;
        yield return "This forgives the model its mean error at each hospital.";
        if (within.Value - figure.Value > MinOffsetLoss)
            yield return "That error is large: the predictions are systematically too high or too low at some hospital.";
    }

    private IEnumerable<string> DescribeAbsent(FigureKind kind)
    {
        if (figures.FindAbsence(kind) is not { } absence)
            yield break;
        yield return absence;
        if (view.FindAccuracy(kind) is not null || view.FindWithin(kind) is not { } within)
            yield break;
        var reason = protocol.Task is MulticlassTask ? "rare classes weigh little" : "the noise is smaller";
        yield return $"Within hospitals, where {reason}, the model reached {view.MetricName} "
            + $"{ReportFormat.ValueWithInterval(within)}.";
        if (kind == FigureKind.Overall)
            yield return $"That is {new HospitalShare(within.Hospitals, view).WithPatients(within.Patients, protocol)}.";
    }

    private IEnumerable<string> PointToHospitals()
    {
        if (figures.Find(FigureKind.Hospital) is not null)
            yield return "Some hospitals have a figure of their own, under \u201CResults at each hospital\u201D.";
    }
}
