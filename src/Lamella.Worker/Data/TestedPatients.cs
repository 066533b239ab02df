namespace Lamella.Worker;

/// <summary>The test patients of a seed with the scores of both models. It never leaves the site.</summary>
/// <param name="Time">Follow-up times; empty without survival.</param>
/// <param name="Federated">Scores of the federated model, [patients x outputs].</param>
/// <param name="Own">Scores of the site's own model.</param>
/// <param name="OwnIsUnfinished">Whether its training had not come to its end.</param>
internal sealed record TestedPatients(ImmutableArray<string> Patients, float[] Outcome, float[] Time, float[] Federated, float[] Own,
    bool OwnIsUnfinished = false)
{
    /// <summary>Gets the fold of each patient; empty without <see cref="CrossValidation"/>.</summary>
    public int[] Folds { get; init; } = [];

    public PairedScores ToPairs(int outputs) => new(Patients, new ScoredPatients(Outcome, Federated, outputs, Time) { Groups = Folds },
        new ScoredPatients(Outcome, Own, outputs, Time) { Groups = Folds });
}
