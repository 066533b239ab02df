namespace Lamella.Worker;

/// <summary>Sends the sum of the patients' gradients for all fits of a masked run.</summary>
internal sealed class SummedGradientWork(LocalStatistics statistics) : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var (fits, patients, order) = (statistics.Layout.Fits!, round.Patients.Train, round.Order);
        var state = fits.Read(round.Inputs.ServerControl!);
        var sums = statistics.OpenGradients(order, patients, round.Trainer, round.Cancellation)(state, order.Round);

        // A fit may end in any round, so each reports the validation loss.
        var model = state.Weights[..round.Plan.Manifest.SharedCount];
        return new CreatedUpdate(stream => fits.Format.Write(stream, Array.ConvertAll(sums, sum => (float)sum)),
            round.Report(order.Round - 1, 1, () => round.Trainer.Gradient(model, patients, round.Plan.Ridge / patients.Count).Loss, model));
    }
}
