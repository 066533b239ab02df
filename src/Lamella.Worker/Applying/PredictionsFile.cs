namespace Lamella.Worker;

/// <summary>Writes the table with a model's result for each patient.</summary>
internal static class PredictionsFile
{
    /// <returns>The number of patients whose slides look unlike those of the study; null if the model cannot tell.</returns>
    public static int? Write(ExplainJob job, TrainedModel model, IReadOnlyList<PredictedGroup> groups, CancellationToken cancellation)
    {
        var rows = groups.SelectMany(group => group.Predict(model, cancellation), (group, result) => (group.Hospital, result)).ToList();
        DurableFile.ReplaceText(Path.Combine(job.Output, ModelJob.Predictions),
            string.Concat(Lines(model, rows, job).Select(line => line + "\n")));
        var isUnchecked = rows.Exists(row => row.result is { IsUnlike: null, Scores.IsEmpty: false });
        return isUnchecked ? null : rows.Count(row => row.result.IsUnlike is true);
    }

    private static IEnumerable<string> Lines(TrainedModel model, List<(string Hospital, Prediction Result)> rows, ExplainJob job)
    {
        var shown = new ShownScores(model, job.Adjustment);
        var names = shown.Names;
        yield return Line("patient", [.. names], "slides unlike the study's", "warnings", "hospital");
        foreach (var (hospital, result) in rows)
        {
            var unlike = result.IsUnlike switch { true => "yes", false => "no", null => "not checked" };
            var scores = result.Scores.IsEmpty
                ? names.Select(_ => "")
                : shown.List(result, rows.Select(row => row.Result)).Select(score => score.ToString("0.######"));
            yield return Line(result.Patient, [.. scores], unlike, string.Join(' ', result.Warnings), hospital);
        }

        string Line(string patient, List<string> scores, string unlike, string warnings, string hospital)
        {
            List<string> cells = [patient, .. scores];
            if (model.Protocol.Inputs.Bags is not null)
                cells.Add(unlike);
            cells.Add(warnings);
            if (job.SiteColumn is not null)
                cells.Add(hospital);
            return PredictionList.WriteLine(cells, job.Adjustment is null ? null : scores.Count);
        }
    }
}

/// <summary>One hospital's patients in the table of results.</summary>
/// <param name="Hospital">Its name; empty if the table has only one.</param>
/// <param name="Refusals">Why each further patient gets no result.</param>
internal sealed record PredictedGroup(string Hospital, IReadOnlyList<Example> Patients, IEnumerable<KeyValuePair<string, Refusal>> Refusals)
{
    /// <summary>Lists the results, and then the patients without any.</summary>
    public IEnumerable<Prediction> Predict(TrainedModel model, CancellationToken cancellation) =>
        model.Predict(Patients, cancellation).Concat(Refusals.Select(refused => Describe(refused.Key, refused.Value)));

    private static Prediction Describe(string patient, Refusal refusal) =>
        new(patient, Scores: [], IsUnlike: refusal.IsUnlike ? true : null) { Warnings = [refusal.Describe()] };
}
