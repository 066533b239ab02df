namespace Lamella.Worker;

/// <summary>Decides what a table of predictions shows of each patient: the model's scores, with an adjusted risk, or only ranks.</summary>
internal sealed class ShownScores(TrainedModel model, RiskAdjustment? adjustment)
{
    public const string RanksCaution = "Held-out patients have refuted the size of this model's predictions, so the table has ranks among "
        + "these patients. Rank 1 has the highest score. A hospital can adjust a model for two classes with --adjust.";

    private readonly TaskSpec task = model.Protocol.Task;

    public bool AreRanks => model.GivesRanks && adjustment is null;

    /// <summary>Says what each score of a patient is.</summary>
    public ImmutableArray<string> Names
    {
        get
        {
            var kind = AreRanks ? "rank for" : "probability of";
            return task switch
            {
                BinaryTask binary when adjustment is not null =>
                    [$"{kind} {binary.PositiveName}", $"adjusted {kind} {binary.PositiveName}"],
                BinaryTask binary => [$"{kind} {binary.PositiveName}"],
                MulticlassTask several => [.. several.Classes.Select(name => $"{kind} {name}")],
                SurvivalTask => ["risk score"],
                RegressionTask number => [AreRanks ? $"{kind} {number.Outcome}" : number.Outcome],
            };
        }
    }

    /// <summary>Lists a patient's scores in the order of their names; empty if she has no result.</summary>
    /// <param name="all">The results of all patients in the table.</param>
    public ImmutableArray<float> List(Prediction result, IEnumerable<Prediction> all)
    {
        if (adjustment is not null && result.Scores is [var risk])
            return [risk, adjustment.Apply(risk)];
        if (!AreRanks)
            return result.Scores;

        var scored = all.Where(other => !other.Scores.IsEmpty);
        return [.. result.Scores.Select((score, output) => 1f + scored.Count(other => other.Scores[output] > score))];
    }
}
