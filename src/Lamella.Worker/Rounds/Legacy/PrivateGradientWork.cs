namespace Lamella.Worker;

/// <summary>The Gaussian mechanism: sends Σ clip(gᵢ) + noise, where gᵢ is the gradient of patient i's loss.</summary>
internal sealed class PrivateGradientWork(PrivateGradient method, LocalStatistics statistics) : SummedGradientWork(statistics)
{
    public override GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation)
    {
        var attempt = order.Attempt;
        var draws = Statistics.DrawsOf(attempt);
        var clipped = method.IsRegression ? trainer.RegressionOf(patients).Clipped(Fits, method) : SumForNetwork;
        return clipped.WithNoise(method.GetNoise(attempt.Sites), _ => draws.OpenNoise(order));

        double[] SumForNetwork(FitState state, int round) =>
            trainer.SumClipped(state.Weights, patients, Statistics.Data.Draws, order.Run.Seed, round, cancellation);
    }
}
