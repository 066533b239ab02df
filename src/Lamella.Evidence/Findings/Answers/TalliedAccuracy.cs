namespace Lamella.Evidence;

/// <summary>Answers from the totals how well the model predicts. The strictest test that has a figure leads.</summary>
/// <param name="groups">What else the totals say about each group.</param>
internal sealed class TalliedAccuracy(StudyProtocol protocol, ImmutableArray<ReportedFigure> figures, ImmutableArray<GroupFindings> groups)
{
    /// <summary>A figure that is less above the one within hospitals owes little to the hospitals.</summary>
    private const double MinHospitalGain = 0.03;

    /// <summary>Hospitals differ if the figure over all patients lies this far from the one within hospitals.</summary>
    private const double MinHospitalGap = 0.02;

    /// <summary>The hospitals' mean errors are named where they cost more R squared than this.</summary>
    private const double MinOffsetLoss = 0.1;

    private static readonly FigureKind[] Kinds = [.. GroupWords.HeldOut.Select(words => words.Kind), FigureKind.Overall];

    private readonly string metric = MetricSet.For(protocol.Task).Primary.Name;
    private readonly RecipeFindings recipe = protocol.Texts.Findings;

    public ReportAnswer Read()
    {
        var known = Kinds.Select(kind => figures.Find(kind)).OfType<ReportedFigure>().ToList();
        var paragraphs = new List<IEnumerable<string>>();
        var headline = $"This study has no {ReportFormat.Metric(metric)} over all patients.";
        if (known is [var lead, ..])
        {
            headline = DescribeFigure(lead);
            var group = FindGroup(lead.Kind);
            var meaning = AccuracyAnswer.Explain(protocol, lead.Value!.Value);
            if (recipe.IsMostlyNoise(lead))
            {
                meaning = [];
                headline += " This figure is mostly noise.";
                if (figures.Find(FigureKind.Overall) is { } overall && !recipe.IsMostlyNoise(overall))
                    headline += $" At the training hospitals, it is {ReportFormat.ValueWithInterval(overall)}.";
            }

            paragraphs.Add([.. OutcomeText.Describe(protocol, group), .. meaning]);
            paragraphs.Add([.. recipe.DescribeTest(lead.Kind), .. DescribeWithin(lead), .. DescribeSingleInputs(group)]);
            paragraphs.Add(group is null ? [] : new CalibrationText(protocol, group).Describe());
        }

        foreach (var other in known.Skip(1))
            paragraphs.Add([DescribeFigure(other), .. recipe.DescribeTest(other.Kind), .. DescribeWithin(other)]);
        paragraphs.Add(DescribeAbsent(FigureKind.Overall));
        paragraphs.AddRange(GroupWords.HeldOut.Select(words => DescribeAbsent(words.Kind)));
        if (known.Count == 0)
            paragraphs.Add([.. OutcomeText.Describe(protocol, group: null), .. PointToHospitals()]);

        var texts = paragraphs.Select(sentences => string.Join(' ', sentences)).Where(text => text.Length > 0);
        return new ReportAnswer(AccuracyAnswer.Question, headline, [.. texts], Verdict: null);
    }

    private string DescribeFigure(ReportedFigure figure)
    {
        var patients = recipe.CountPatients(figure.Patients);
        var reached = $"reached {ReportFormat.Metric(metric)} {ReportFormat.ValueWithInterval(figure)}";
        var result = $"{ModelWords.NameByInputs(protocol)} {reached}{DescribeClasses(figure)}{DescribeDoubt(figure)}.";
        var whose = protocol.Setting.IfSeveral($" of {ReportFormat.Count(figure.Hospitals, "hospital")}");
        if (figure.Kind == FigureKind.TestSet)
            return $"On the test set of {patients}{whose}, the released {result}";
        if (figure.Kind == FigureKind.External && !protocol.AddedCohorts.IsEmpty)
            return $"On the {patients} of the external cohort, the released {result}";
        if (figure.Kind == FigureKind.External)
            return $"On the {patients} of {new HospitalShare(figure.Hospitals, CountExternal())} that did not train, the released {result}";

        var hospitals = new HospitalShare(figure.Hospitals, protocol);
        var article = hospitals.IsPart ? "the" : "all";
        return $"Over {article} {recipe.DescribeMainPatients(figure.Patients, hospitals)}, the {result}";
    }

    private int CountExternal() => FigureList.ListExternalSites(protocol).Count;

    /// <summary>Gets a clause if the patients lack some of the model's classes, which the figure then does not test.</summary>
    private string DescribeClasses(ReportedFigure figure)
    {
        var tested = FindGroup(figure.Kind)?.Curves.Classes.Length ?? 0;
        if (protocol.Task is not MulticlassTask task || tested == 0 || tested == task.Classes.Length)
            return "";
        return $" for the {tested} of its {task.Classes.Length} classes that these patients have";
    }

    /// <summary>Gets a clause if a figure does not beat chance, or if hospitals differ enough to change it.</summary>
    private string DescribeDoubt(ReportedFigure figure)
    {
        var chance = ReportFormat.Chance(metric);
        var within = figure.Hospitals < 2 ? null : FindWithin(figure.Kind);
        var isForecast = within is not null && IsBetterForecast(within, figure);
        var clause = $"within hospitals it is {ReportFormat.Value(within?.Value)}";
        var forecast = isForecast ? ", the better forecast for a new hospital" : "";
        var ofDifference = isForecast ? $"; {clause}{forecast}" : "";
        if (figure.Low <= chance)
            return AccuracyAnswer.DescribeChance(protocol, figure) + ofDifference;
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
        if (!isCrossValidated || GroupWords.HeldOut.Any(words => figures.Find(words.Kind) is not null))
            return false;

        // R squared within hospitals forgives the mean error, which a new hospital would have. So only a lower one is a forecast.
        var gap = figure.Value!.Value - within.Value!.Value;
        return (protocol.Task is RegressionTask ? gap : Math.Abs(gap)) >= MinHospitalGap;
    }

    private IEnumerable<string> DescribeSingleInputs(GroupFindings? group)
    {
        if (group?.Figures.Find(FigureKind.SlidesAlone) is not { } slides)
            yield break;

        yield return $"A regression on the slides alone gave {ReportFormat.Metric(metric)} {ReportFormat.ValueWithInterval(slides)}.";
        if (group.Figures.Find(FigureKind.ClinicalModel) is { } clinical)
            yield return $"The clinical data alone gave {ReportFormat.ValueWithInterval(clinical)}.";
    }

    private IEnumerable<string> DescribeWithin(ReportedFigure figure)
    {
        if (figure.Hospitals < 2)
            yield break;
        if (FindWithin(figure.Kind) is not { } within)
        {
            if (FindGroup(figure.Kind) is not null && recipe.FindOmission(FigureKind.WithinHospitals) is null)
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
        if (FindWithin(kind) is not { } within)
            yield break;
        var reason = protocol.Task is MulticlassTask ? "rare classes weigh little" : "the noise is smaller";
        yield return $"Within hospitals, where {reason}, the model reached {ReportFormat.Metric(metric)} "
            + $"{ReportFormat.ValueWithInterval(within)}.";
        if (kind == FigureKind.Overall)
            yield return $"That is {new HospitalShare(within.Hospitals, protocol).WithPatients(within.Patients, protocol)}.";
    }

    private IEnumerable<string> PointToHospitals()
    {
        if (figures.Find(FigureKind.Hospital) is not null)
            yield return "Some hospitals have a figure of their own, under \u201CResults at each hospital\u201D.";
    }

    private GroupFindings? FindGroup(FigureKind kind)
    {
        if (kind == FigureKind.Overall)
            return groups.FirstOrDefault();
        return groups.FirstOrDefault(group => GroupWords.Of(group).Kind == kind);
    }

    private ReportedFigure? FindWithin(FigureKind kind)
    {
        var candidates = kind == FigureKind.Overall ? figures : FindGroup(kind)?.Figures;
        return candidates?.Find(FigureKind.WithinHospitals);
    }
}
