namespace Lamella.Worker;

/// <summary>Writes the table with a model's result for each patient.</summary>
internal static class PredictionsFile
{
    /// <returns>The number of patients whose slides look unlike those of the study; null if the model cannot tell.</returns>
    public static int? Write(ExplainJob job, TrainedModel model, IReadOnlyList<Example> patients, CancellationToken cancellation)
    {
        var predictions = model.Predict(patients, cancellation);
        DurableFile.ReplaceText(Path.Combine(job.Output, ModelJob.Predictions),
            string.Concat(Lines(model.Protocol, predictions, job.Adjustment).Select(line => line + "\n")));
        return predictions.Exists(p => p.IsUnlike is null) ? null : predictions.Count(p => p.IsUnlike is true);
    }

    /// <summary>Says what each score of a patient is.</summary>
    public static ImmutableArray<string> NameScores(TaskSpec task, RiskAdjustment? adjustment) => task switch
    {
        BinaryTask binary when adjustment is not null => [.. NameScores(task, null), $"adjusted probability of {binary.PositiveName}"],
        MulticlassTask several => [.. several.Classes.Select(c => $"probability of {c}")],
        BinaryTask binary => [$"probability of {binary.PositiveName}"],
        SurvivalTask => ["risk score"],
        _ => [task.OutcomeVariables[0]],
    };

    /// <summary>Lists a patient's scores in the order of their names.</summary>
    public static ImmutableArray<float> ListScores(Prediction result, RiskAdjustment? adjustment) =>
        adjustment is null ? result.Scores : result.Scores.Add(adjustment.Apply(result.Scores[0]));

    private static IEnumerable<string> Lines(StudyProtocol protocol, List<Prediction> predictions, RiskAdjustment? adjustment)
    {
        yield return Line("patient", [.. NameScores(protocol.Task, adjustment)], "slides unlike the study's", "warnings");
        foreach (var result in predictions)
        {
            var unlike = result.IsUnlike switch { true => "yes", false => "no", null => "not checked" };
            var scores = ListScores(result, adjustment).Select(score => score.ToString("0.######"));
            yield return Line(result.Patient, [.. scores], unlike, string.Join(' ', result.Warnings));
        }

        string Line(string patient, List<string> scores, string unlike, string warnings)
        {
            List<string> cells = [patient, .. scores];
            if (protocol.Inputs.Bags is not null)
                cells.Add(unlike);
            cells.Add(warnings);
            return PredictionList.WriteLine(cells, adjustment is null ? null : scores.Count);
        }
    }
}
