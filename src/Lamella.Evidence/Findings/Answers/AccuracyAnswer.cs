namespace Lamella.Evidence;

/// <summary>Words the question how well the model predicts, and says what a figure means.</summary>
internal static class AccuracyAnswer
{
    public const string Question = "How well does the model predict?";

    /// <summary>Says what the task's first metric means.</summary>
    public static IEnumerable<string> Explain(StudyProtocol protocol, double value)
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

    /// <summary>Gets a clause if a figure's interval reaches chance; otherwise an empty text.</summary>
    public static string DescribeChance(StudyProtocol protocol, ReportedFigure figure)
    {
        var chance = ReportFormat.Chance(MetricSet.For(protocol.Task).Primary.Name);
        if (figure.High < chance)
            return ", which is worse than guessing";
        return figure.Low <= chance ? ", so guessing may do as well" : "";
    }
}
