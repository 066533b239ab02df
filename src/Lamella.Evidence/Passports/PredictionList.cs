using System.Text.Json.Serialization;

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
    /// <summary>Gets whether the last score is an adjusted risk.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAdjusted { get; init; }

    /// <summary>Gets whether the scores are ranks among these patients.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AreRanks { get; init; }

    /// <summary>Gets the adjustment that was fitted to these patients; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AdjustmentFit? Fit { get; init; }

    /// <summary>Joins a row of a table of predictions. An adjusted risk goes last, so that the other columns keep their places.</summary>
    /// <param name="adjusted">The place of that cell; null for none.</param>
    public static string WriteLine(List<string> cells, int? adjusted)
    {
        var ordered = adjusted is { } place ? [.. cells[..place], .. cells[(place + 1)..], cells[place]] : cells;
        return string.Join(',', ordered.Select(CsvCell.Write));
    }

    public PredictionCounts CountPatients()
    {
        var predicted = Patients.Count(patient => !patient.Scores.IsEmpty);
        var warned = Patients.Count(patient => !patient.Scores.IsEmpty && !patient.Warnings.IsEmpty);
        return new PredictionCounts(predicted, warned, Patients.Length - predicted) { Fit = Fit };
    }

    public string ToCsv()
    {
        return Line(["patient", .. Columns, "warnings"]) + string.Concat(Patients.Select(p =>
            Line([p.Name, .. Columns.Select((_, i) => p.Scores.IsEmpty ? "" : $"{p.Scores[i]:0.######}"), string.Join(' ', p.Warnings)])));

        string Line(List<string> cells) => WriteLine(cells, IsAdjusted ? Columns.Length : null) + "\n";
    }
}

/// <param name="Scores">Empty if the patient gets no result.</param>
/// <param name="Warnings">Why her result is less certain, or why she gets none.</param>
internal sealed record PredictedPatient(string Name, ImmutableArray<float> Scores, ImmutableArray<string> Warnings);

/// <summary>Counts the patients with a result, those of them with a warning, and those who have none.</summary>
internal sealed record PredictionCounts(int Predicted, int Warned, int WithoutSlides)
{
    /// <summary>Gets the answer to <see cref="SaveLists"/>.</summary>
    public static JobAnswer<PredictionCounts> Answer { get; } = new(JsonSerializerOptions.Web);

    /// <inheritdoc cref="PredictionList.Fit"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AdjustmentFit? Fit { get; init; }

    public string Describe() => $"Predicted {Readable.Counted(Predicted, "patient")}, {Warned:N0} with a warning."
        + (WithoutSlides > 0 ? $" No result for {Readable.Counted(WithoutSlides, "other patient")}; their rows say why." : "");
}
