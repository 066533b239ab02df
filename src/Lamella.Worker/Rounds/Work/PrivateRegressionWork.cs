namespace Lamella.Worker;

/// <summary>Sends a round's bounded sums of a <see cref="PrivateRegression"/>, with this hospital's part of the noise.</summary>
internal sealed class PrivateRegressionWork(PrivateRegression method, LocalStatistics statistics) : SummedGradientWork(statistics)
{
    public override GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation)
    {
        var attempt = order.Attempt;
        var rows = ReadRows(patients, trainer);
        var noise = Statistics.DrawsOf(attempt).OpenNoise(order);
        return (state, round) => ((PrivateFit)Fits).Sum(round, state.Weights, rows, sum => method.GetNoise(sum, attempt.Sites), noise);
    }

    /// <summary>Reads the patients' inputs. Those who train are in the study's one fold.</summary>
    public static List<FitPatient> ReadRows(IReadOnlyList<Example> patients, LocalTrainer trainer) =>
        ReadRows(patients, trainer.RegressionOf(patients));

    public static List<FitPatient> ReadRows(IReadOnlyList<Example> patients, RegressionGradient rows) =>
        [.. patients.Select((patient, index) =>
            new FitPatient(rows.GetRow(index), patient.Outcome.Value, patient.Outcome.Time) { IsHeldOut = patient.Fold is null })];
}
