namespace Lamella.Worker;

/// <summary>Sends Σ gᵢ, where gᵢ is the gradient of patient i's loss. Only the masks protect it.</summary>
internal sealed class ExactGradientWork(LocalStatistics statistics) : SummedGradientWork(statistics)
{
    public override GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation) => trainer.RegressionOf(patients).Exact(Fits, patients.Count);
}
