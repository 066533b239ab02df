namespace Lamella.Evidence;

/// <summary>Answers how well the federated model predicts over all test patients, whichever hospitals are too small for a result.</summary>
internal sealed class AccuracyAnswer(StudyProtocol protocol, ImmutableArray<ReportedFigure> figures)
{
    public const string Question = "How well does the model predict?";

    /// <summary>Says what the task's first metric means.</summary>
    /// <param name="where">The hospitals behind the value, after a space; empty for all.</param>
    public static IEnumerable<string> Explain(StudyProtocol protocol, double value, string where = "")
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
        return [$"What the figure means{where}: {pair} in about {Math.Round(100 * value):0} of 100 pairs. Tossing a coin gives 50."];
    }

    /// <summary>Gets a clause if a figure's interval reaches chance; otherwise an empty text.</summary>
    public static string DescribeChance(StudyProtocol protocol, ReportedFigure figure)
    {
        var chance = ReportFormat.Chance(MetricSet.For(protocol.Task).Primary.Name);
        if (figure.High < chance)
            return ", which is worse than guessing";
        return figure.Low <= chance ? ", so guessing may do as well" : "";
    }

    /// <summary>Gets the answer; null if neither totals nor predictions give such a figure.</summary>
    public ReportAnswer? Read(FigureSource source, ImmutableArray<GroupFindings> groups)
    {
        var hasGroups = source == FigureSource.Predictions && !protocol.Plan.Groups.Further.IsEmpty;
        if (source == FigureSource.Totals || hasGroups)
            return new TalliedAccuracy(protocol, figures, groups).Read();
        if (protocol.Setting.SelectOverall(protocol, figures) is not { } overall)
            return null;

        string[] meaning = [.. OutcomeText.Describe(protocol, group: null), .. Explain(protocol, overall.Value!.Value)];
        List<string> sentences = [string.Join(' ', meaning)];
        if (overall.Hospitals > 1)
        {
            sentences.Add("This figure also compares patients of different hospitals, so a model can gain by recognising the hospital. "
                + "The comparisons below are made within hospitals.");
        }

        if (figures.Find(FigureKind.External) is { } external)
            sentences.Add($"On the {DescribeTested(external)} that did not train, the model reached {Show(external)}.");
        var result = $"{ModelWords.NameByInputs(protocol)} reached {Show(overall)}{DescribeChance(protocol, overall)}";
        var headline = $"Over all {DescribeTested(overall)}, the {result}.";
        return new ReportAnswer(Question, headline, sentences, Verdict: null);
    }

    private static string DescribeTested(ReportedFigure figure) =>
        $"{ReportFormat.Count(figure.Patients, "test patient")} of {ReportFormat.Count(figure.Hospitals, "hospital")}";

    private string Show(ReportedFigure figure) =>
        $"{ReportFormat.Metric(MetricSet.For(protocol.Task).Primary.Name)} {ReportFormat.ValueWithInterval(figure)}";
}
