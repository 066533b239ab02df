namespace Lamella.Worker;

/// <summary>Writes the table with a model's result for each patient.</summary>
internal static class PredictionsFile
{
    /// <returns>The number of patients whose slides look unlike those of the study; null if the model cannot tell.</returns>
    public static int? Write(string folder, TrainedModel model, IReadOnlyList<Example> patients, CancellationToken cancellation)
    {
        var protocol = model.Protocol;
        using var bags = new BagCache(0);
        using var trainer = new LocalTrainer(UpdateLayout.ShapeOf(protocol), protocol.Task, protocol.Training, bags: bags);
        var scores = OutputScores.Of(protocol.Task, trainer.Predict(model.Weights, patients, cancellation));
        var unlike = patients.Select(p => TrainedModel.IsUnlike(protocol, p)).ToArray();
        DurableFile.ReplaceText(Path.Combine(folder, ModelJob.Predictions),
            string.Concat(Lines(protocol.Task, patients, scores, unlike).Select(line => line + "\n")));
        return unlike.Contains(null) ? null : unlike.Count(u => u is true);
    }

    private static IEnumerable<string> Lines(TaskSpec task, IReadOnlyList<Example> patients, float[] scores, bool?[] unlike)
    {
        IEnumerable<string> columns = task switch
        {
            MulticlassTask several => several.Classes.Select(c => $"probability of {c}"),
            BinaryTask binary => [$"probability of {binary.PositiveName}"],
            SurvivalTask => ["risk score"],
            _ => [task.OutcomeVariables[0]],
        };
        yield return Line(["patient", .. columns, "slides unlike the study's"]);
        for (var i = 0; i < patients.Count; i++)
            yield return Line([patients[i].PatientId,
                .. scores[(i * task.Outputs)..((i + 1) * task.Outputs)].Select(s => s.ToString("0.######")),
                unlike[i] switch { true => "yes", false => "no", null => "not checked" }]);

        static string Line(IEnumerable<string> cells) => string.Join(',', cells.Select(CsvCell.Write));
    }
}
