namespace Lamella.Worker;

/// <summary>Sends the sum of the patients' gradients for all fits of a masked run. Each method adds its own protection.</summary>
internal abstract class SummedGradientWork(LocalStatistics statistics) : IRoundWork
{
    protected LocalStatistics Statistics => statistics;

    protected FitPlan Fits => statistics.Layout.Fits!;

    public CreatedUpdate Run(SiteRound round)
    {
        var patients = round.Patients.Train;
        var state = Fits.Read(round.Inputs.ServerControl!);
        var sumGradients = OpenGradients(round.Order, patients, round.Trainer, round.Cancellation);
        var sums = Array.ConvertAll(sumGradients(state, round.Order.Round), sum => (float)sum);

        // A fit may end in any round, so each reports the validation loss.
        var model = state.Weights[..round.Plan.Manifest.TotalCount];
        var report = round.Report(firstStep: round.Order.Round - 1, steps: 1, GetLoss, validated: model);
        return new CreatedUpdate(stream => Fits.Format.Write(stream, sums), report);

        double? GetLoss() => round.Trainer.Gradient(model, patients, round.Plan.Ridge / patients.Count).Loss;
    }

    /// <summary>Gets the gradients that the method lets leave.</summary>
    public abstract GradientSource OpenGradients(RoundOrder order, IReadOnlyList<Example> patients, LocalTrainer trainer,
        CancellationToken cancellation);
}
