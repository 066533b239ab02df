namespace Lamella.Worker;

/// <summary>Sends a round's bounded sums of a <see cref="PrivateTraining"/>, with this hospital's part of the noise.</summary>
internal sealed class PrivateWork(PrivateTraining method, LocalStatistics statistics) : SummedGradientWork(statistics)
{
    private (IReadOnlyList<Example> Patients, List<FitPatient> Rows)? known;

    public override GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation)
    {
        if (known?.Patients != patients)
            known = (patients, FitPatients.Read(method, patients));

        var attempt = order.Attempt;
        var rows = known.Value.Rows;
        var noise = Statistics.DrawsOf(attempt).OpenNoise(order);
        return (state, round) => ((PrivateFit)Fits).Sum(round, state.Weights, rows, sum => method.GetNoise(sum, attempt.Sites), noise);
    }
}
