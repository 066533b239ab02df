namespace Lamella.Federation;

/// <summary>
/// Patients with their outcomes and a model's scores: the input of every metric. One entry per patient, never per slide or tile.
/// </summary>
internal sealed class ScoredPatients
{
    /// <summary>Wraps the given columns; their lengths must match.</summary>
    /// <param name="outcome">Binary: 1 positive, 0 negative. Multiclass: class index. Survival: 1 event, 0 censored. Regression: the
    /// value.</param>
    /// <param name="scores">[patients x outputs], row by row. Binary: probability. Multiclass: probability per class. Survival: log-risk,
    /// higher is worse. Regression: the value.</param>
    /// <param name="outputs">Scores per patient, at least 1.</param>
    /// <param name="time">Survival: follow-up time per patient; otherwise empty.</param>
    public ScoredPatients(float[] outcome, float[] scores, int outputs = 1, float[]? time = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(outputs, 1);
        if (scores.Length != outcome.Length * outputs)
            throw new ArgumentException($"{outcome.Length} patients with {outputs} outputs need {outcome.Length * outputs} scores, not "
                + $"{scores.Length}.", nameof(scores));
        if (time is { Length: > 0 } && time.Length != outcome.Length)
            throw new ArgumentException($"{outcome.Length} patients need as many times, not {time.Length}.", nameof(time));
        Outcome = outcome;
        Scores = scores;
        Outputs = outputs;
        Time = time ?? [];
    }

    /// <summary>Gets the outcome per patient.</summary>
    public float[] Outcome { get; }

    /// <summary>Gets the follow-up time per patient, or empty.</summary>
    public float[] Time { get; }

    /// <summary>Gets the scores, [patients x outputs] row by row.</summary>
    public float[] Scores { get; }

    /// <summary>Gets the scores per patient.</summary>
    public int Outputs { get; }

    /// <summary>
    /// Gets the group of each patient if a metric is a mean over groups, such as hospitals or the folds of a cross-validation; otherwise
    /// empty.
    /// </summary>
    public int[] Groups { get; init; } = [];

    /// <summary>Gets each group's hospital if a metric is a mean over hospitals, whose folds are the groups; otherwise null.</summary>
    internal IReadOnlyDictionary<int, SiteId>? HospitalOfGroup { get; init; }

    /// <summary>Gets each patient once: at a hospital that only tests, the model of every fold scores all of them.</summary>
    internal ScoredPatients Distinct => Once ?? this;

    /// <summary>Gets the first entry of each patient; null if nobody has several.</summary>
    internal ScoredPatients? Once { get; init; }

    /// <summary>Gets the number of patients.</summary>
    public int Count => Outcome.Length;

    /// <summary>Gets whether all values are finite; after diverged training they are not, and every metric is undefined.</summary>
    public bool AllFinite => Scores.All(float.IsFinite) && Outcome.All(float.IsFinite) && Time.All(float.IsFinite);

    /// <summary>Gets each patient's score for one output.</summary>
    internal float[] GetScores(int output) => [.. Enumerable.Range(0, Count).Select(row => Scores[(row * Outputs) + output])];

    /// <summary>Gets some of the patients, without their groups.</summary>
    internal ScoredPatients Take(int[] rows) => new([.. rows.Select(r => Outcome[r])],
        [.. rows.SelectMany(r => Scores[(r * Outputs)..((r + 1) * Outputs)])], Outputs,
        Time.Length == 0 ? null : [.. rows.Select(r => Time[r])]);
}
