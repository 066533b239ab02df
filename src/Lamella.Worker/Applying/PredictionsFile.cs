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
        yield return Line("patient", NameScores(protocol.Task), "slides unlike the study's", "warnings");
        foreach (var result in predictions)
        {
            var unlike = result.IsUnlike switch { true => "yes", false => "no", null => "not checked" };
            yield return Line(result.Patient, result.Scores.Select(s => s.ToString("0.######")), unlike, string.Join(' ', result.Warnings));
        }

        string Line(string patient, IEnumerable<string> scores, string unlike, string warnings)
        {
            List<string> cells = [patient, .. scores];
            if (protocol.Inputs.Bags is not null)
                cells.Add(unlike);
            cells.Add(warnings);
            return string.Join(',', cells.Select(CsvCell.Write));
        }
    }
}
