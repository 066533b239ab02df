namespace Lamella.Worker;

/// <summary>Sends Σ wᵢ gᵢ + noise, where gᵢ is the gradient of patient i's loss, and wᵢ is the patient's secret weight.</summary>
internal sealed class PerturbedGradientWork(LocalStatistics statistics) : SummedGradientWork(statistics)
{
    private StudyProtocol Model => Statistics.Method.Model;

    /// <summary>Gets each patient's fold under each seed.</summary>
    private List<IReadOnlyDictionary<string, int>> Folds => field ??= [.. Model.Seeds.Select(Statistics.Data.Cohort!.DealFolds!)];

    public override GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation)
    {
        var attempt = order.Attempt;
        var draws = Statistics.DrawsOf(attempt);
        var regression = trainer.RegressionOf(patients);
        var weighted = Statistics.Method.RidgeChoice is { } choice
            ? regression.Nested(Fits, choice, patients, WeightOf)
            : regression.Weighted(Fits, ListWeights);

        var deviation = PerturbedGradient.Noise / Math.Sqrt(NoiseShares.Count(Model, attempt.Sites));
        return weighted.WithNoise(deviation, _ => draws.OpenNoise(order));

        double WeightOf(Example patient) => draws.WeightOf(patient.PatientId);

        double[] ListWeights(int fit) => [.. patients.Select(patient => IsLeftOut(patient, fit) ? 0 : WeightOf(patient))];
    }

    /// <summary>Fit 0 has all patients. It is followed, seed by seed, by one fit without each fold.</summary>
    private bool IsLeftOut(Example patient, int fit)
    {
        if (fit == 0)
            return false;

        var seedIndex = (fit - 1) / FoldFits.FoldsOf(Model);
        var fold = Folds[seedIndex][patient.PatientId];
        return FoldFits.IndexOf(Model, Model.Seeds[seedIndex], fold) == fit;
    }
}
