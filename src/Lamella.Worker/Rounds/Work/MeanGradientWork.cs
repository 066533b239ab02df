namespace Lamella.Worker;

/// <summary>Sends minus the mean gradient of a regression, with the site's part of the penalty, in a run without masks.</summary>
internal sealed class MeanGradientWork : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var patients = round.Patients.Train;
        var model = round.ReadModel();
        var (loss, gradient) = round.Trainer.Gradient(model, patients, round.Plan.Ridge / patients.Count);
        var descent = Array.ConvertAll(gradient, slope => (float)-slope);

        // A fit is not stopped early. The validation loss of its last round chooses between models.
        var isValidated = round.Plan.Training.EarlyStopping is null && round.IsLast;
        var report = round.Report(round.Before.Step, steps: 1, () => loss, isValidated ? model : null);
        var state = round.Before with { Step = round.Before.Step + 1 };
        return new CreatedUpdate(stream => round.WriteUpdate(stream, descent), report, state);
    }
}
