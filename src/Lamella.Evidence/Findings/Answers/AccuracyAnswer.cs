namespace Lamella.Evidence;

/// <summary>Answers how well the federated model predicts over all test patients, whichever hospitals are too small for a result.</summary>
internal sealed class AccuracyAnswer(StudyProtocol protocol, ImmutableArray<ReportedFigure> figures)
{
    private const string Question = "How well does the model predict?";

    private readonly string metric = MetricSet.For(protocol.Task).Primary.Name;
    private readonly int externalHospitals = protocol.Sites.Length - protocol.MainSites.Length;

    /// <summary>Says what an AUC or a C-index means; nothing for other metrics.</summary>
    /// <param name="where">The hospitals behind the value, after a space; empty for all.</param>
    public static IEnumerable<string> Explain(string metric, double value, string where = "")
    {
        if (metric == MetricNames.R2)
            return [];

        var pair = metric == MetricNames.CIndex
            ? "of two patients, the model gave the higher risk to the one whose event came first"
            : "of one patient with the finding and one without, the model gave the higher score to the patient with the finding";
        return [$"What this means{where}: {pair} in about {Math.Round(100 * value):0} of 100 pairs. Tossing a coin gives 50."];
    }

    /// <summary>Finds the figure that the answer is about. The test of a finished model at one hospital would only repeat it.</summary>
    public ReportedFigure? FindOverall() => protocol.IsEvaluation && protocol.Sites.Length == 1 ? null : figures.Find(FigureKind.Overall);

    /// <summary>Gets the answer; null if neither totals nor predictions give such a figure.</summary>
    public ReportAnswer? Read(FigureSource source)
    {
        if (FindOverall() is not { } overall)
            return source == FigureSource.Totals ? AnswerWithoutFigure() : null;
        return source == FigureSource.Totals ? AnswerFromTotals(overall) : AnswerFromPredictions(overall);
    }

    private static string DescribeTested(ReportedFigure figure) =>
        $"{ReportFormat.Count(figure.Patients, "test patient")} of {ReportFormat.Count(figure.Hospitals, "hospital")}";

    private ReportAnswer AnswerFromPredictions(ReportedFigure overall)
    {
        var sentences = Explain(metric, overall.Value!.Value).ToList();
        if (overall.Hospitals > 1)
        {
            sentences.Add("This figure also compares patients of different hospitals, so a model can gain by recognising the hospital. "
                + "The comparisons below are made within hospitals.");
        }

        if (figures.Find(FigureKind.External) is { } external)
            sentences.Add($"On the {DescribeTested(external)} that did not train, the model reached {Show(external)}.");
        var headline = $"Over all {DescribeTested(overall)}, the model reached {Show(overall)}.";
        return new ReportAnswer(Question, headline, sentences, Verdict: null);
    }

    /// <summary>Says why the figure is withheld, and what the study has instead.</summary>
    private ReportAnswer AnswerWithoutFigure()
    {
        List<string> sentences = [figures.FindAbsence(FigureKind.Overall)!];
        if (figures.Find(FigureKind.WithinHospitals) is { } within)
        {
            var hospitals = new HospitalShare(within.Hospitals, protocol).WithPatients(within.Patients, protocol);
            sentences.Add($"Within hospitals, where rare classes weigh little, the model reached {Show(within)}. That is {hospitals}.");
        }

        sentences.AddRange(DescribeExternal());
        if (figures.Find(FigureKind.External) is null && figures.Find(FigureKind.Hospital) is not null)
            sentences.Add("Some hospitals have a figure of their own, under \u201CResults at each hospital\u201D.");
        var headline = $"This study has no {ReportFormat.Metric(metric)} over all patients.";
        return new ReportAnswer(Question, headline, sentences, Verdict: null);
    }

    private ReportAnswer AnswerFromTotals(ReportedFigure overall)
    {
        var isCrossValidated = protocol.Split is CrossValidation;
        var hospitals = new HospitalShare(overall.Hospitals, protocol);
        var article = hospitals.IsPart ? "the" : "all";
        var patients = isCrossValidated ? $"{overall.Patients:#,0} patients" : $"test patients (about {overall.Patients:#,0})";
        var role = externalHospitals > 0 ? " that trained" : "";
        var headline = $"Over {article} {patients} of {hospitals}{role}, the model reached {Show(overall)}.";

        var meaning = Explain(metric, overall.Value!.Value);
        if (isCrossValidated)
            meaning = meaning.Prepend("Each patient was tested by a model that had not seen them.");
        if (protocol.Plan.CoversTests)
            meaning = meaning.Prepend("Differential privacy adds noise to this figure, so rely on its interval, which includes the noise.");
        string[] sentences = [string.Join(' ', meaning), .. DescribeWithin(overall), .. DescribeExternal()];
        return new ReportAnswer(Question, headline, [.. sentences.Where(sentence => sentence.Length > 0)], Verdict: null);
    }

    private IEnumerable<string> DescribeWithin(ReportedFigure overall)
    {
        if (figures.Find(FigureKind.WithinHospitals) is not { } within)
            yield break;

        var text = "Within hospitals, where a model gains nothing by recognising the hospital, it reached "
            + $"{ReportFormat.ValueWithInterval(within)}.";
        var hospitals = new HospitalShare(within.Hospitals, protocol);
        if (within.Hospitals < overall.Hospitals)
        {
            var others = overall.Hospitals < hospitals.All ? "the other hospitals that sent totals" : "the other hospitals";
            text += $" That is {hospitals.WithPatients(within.Patients, protocol)}; in {others}, no two patients have different outcomes "
                + "to compare.";
        }

        yield return text;
    }

    private IEnumerable<string> DescribeExternal()
    {
        if (figures.FindAbsence(FigureKind.External) is { } absence)
            yield return absence;
        if (figures.Find(FigureKind.External) is not { } external)
            yield break;

        var hospitals = new HospitalShare(external.Hospitals, externalHospitals);
        yield return $"On the {ReportFormat.Count(external.Patients, "patient")} of {hospitals} that did not train, the released model "
            + $"reached {Show(external)}.";
    }

    private string Show(ReportedFigure figure) => $"{ReportFormat.Metric(metric)} {ReportFormat.ValueWithInterval(figure)}";
}
