namespace Lamella.Worker;

/// <summary>Writes the table with a model's result for each patient.</summary>
internal static class PredictionsFile
{
    /// <returns>The number of patients whose slides look unlike those of the study; null if the model cannot tell.</returns>
    public static int? Write(string folder, TrainedModel model, IReadOnlyList<Example> patients, CancellationToken cancellation)
    {
        var predictions = model.Predict(patients, cancellation);
        DurableFile.ReplaceText(Path.Combine(folder, ModelJob.Predictions),
            string.Concat(Lines(model.Protocol, predictions).Select(line => line + "\n")));
        return predictions.Exists(p => p.IsUnlike is null) ? null : predictions.Count(p => p.IsUnlike is true);
    }

    /// <summary>Says what each score of a patient is.</summary>
    public static ImmutableArray<string> NameScores(TaskSpec task) => task switch
    {
        MulticlassTask several => [.. several.Classes.Select(c => $"probability of {c}")],
        BinaryTask binary => [$"probability of {binary.PositiveName}"],
        SurvivalTask => ["risk score"],
        _ => [task.OutcomeVariables[0]],
    };

    private static IEnumerable<string> Lines(StudyProtocol protocol, List<Prediction> predictions)
    {
        var (columns, hasSlides) = (NameScores(protocol.Task), protocol.Inputs.Bags is not null);
        yield return Line(["patient", .. columns, "slides unlike the study's"]);
        foreach (var (patient, scores, isUnlike) in predictions)
            yield return Line([patient, .. scores.Select(s => s.ToString("0.######")),
                isUnlike switch { true => "yes", false => "no", null => "not checked" }]);

        string Line(IEnumerable<string> cells) => string.Join(',', cells.SkipLast(hasSlides ? 0 : 1).Select(CsvCell.Write));
    }
}
