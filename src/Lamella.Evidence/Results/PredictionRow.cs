namespace Lamella.Evidence;

/// <summary>A model's prediction for one patient, and the true outcome.</summary>
/// <param name="Split"><c>train</c> or <c>test</c>; see <see cref="PredictionTable"/>.</param>
/// <param name="Outcome">Binary: 1 or 0. Multiclass: class index. Survival: 1 event, 0 censored. Regression: the value.</param>
/// <param name="Time">Survival: follow-up time; otherwise null.</param>
/// <param name="Scores">Binary: probability. Multiclass: probability per class. Survival: log-risk. Regression: the value.</param>
internal sealed record PredictionRow(string Id, SiteId Site, string Split, float Outcome, float? Time, ImmutableArray<float> Scores)
{
    /// <summary>Gets the fold or left-out hospital whose model made the prediction; null if one model made all.</summary>
    public int? Group { get; init; }

    /// <summary>Gets the scores with all clinical values at 0; empty unless the model reads both slides and clinical data.</summary>
    internal ImmutableArray<float> SlideScores { get; init; } = [];

    /// <summary>Gets the patient's key within the study; two sites may use the same id.</summary>
    public string Key => $"{Site}/{Id}";
}
