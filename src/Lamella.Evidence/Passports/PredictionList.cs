namespace Lamella.Evidence;

/// <summary>A model's results for new patients. It names them, so only worker and viewer read it.</summary>
/// <param name="Title">The title of the model's study.</param>
/// <param name="Predicts">What the model predicts, as a sentence.</param>
/// <param name="Columns">What each score of a patient is.</param>
/// <param name="Cautions">What holds for all results.</param>
/// <param name="HasMaps">Whether the model reads tiles, so that each result has a heatmap.</param>
internal sealed record PredictionList(string Title, string Predicts, ImmutableArray<string> Columns,
    ImmutableArray<PredictedPatient> Patients, ImmutableArray<string> Cautions, bool HasMaps)
{
    public PredictionCounts CountPatients() => new(Patients.Count(p => !p.Scores.IsEmpty),
        Patients.Count(p => !p.Scores.IsEmpty && !p.Warnings.IsEmpty), Patients.Count(p => p.Scores.IsEmpty));

    public string ToCsv()
    {
        return Line(["patient", .. Columns, "warnings"]) + string.Concat(Patients.Select(p =>
            Line([p.Name, .. Columns.Select((_, i) => p.Scores.IsEmpty ? "" : $"{p.Scores[i]:0.######}"), string.Join(' ', p.Warnings)])));

        static string Line(IEnumerable<string> cells) => string.Join(',', cells.Select(CsvCell.Write)) + "\n";
    }
}

/// <param name="Scores">Empty if the patient has no slides, although the model needs some.</param>
/// <param name="Warnings">How the patient's data are unlike those of the study.</param>
internal sealed record PredictedPatient(string Name, ImmutableArray<float> Scores, ImmutableArray<string> Warnings);

/// <summary>Counts the patients with a result, those of them with a warning, and those who have none for lack of slides.</summary>
internal sealed record PredictionCounts(int Predicted, int Warned, int WithoutSlides)
{
    /// <summary>Gets the answer to <see cref="SaveLists"/>.</summary>
    public static JobAnswer<PredictionCounts> Answer { get; } = new(JsonSerializerOptions.Web);

    public string Describe() => $"Predicted {Readable.Counted(Predicted, "patient")}, {Warned:N0} with a warning."
        + (WithoutSlides > 0 ? $" No slides, and so no result, for {Readable.Counted(WithoutSlides, "other patient")}." : "");
}
