namespace Lamella.Worker;

/// <summary>Sends minus the mean gradient of a regression, with the site's part of the penalty, in a run without masks.</summary>
internal sealed class MeanGradientWork(ParameterManifest shared, VectorFormat format) : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var (plan, patients, before) = (round.Plan, round.Patients.Train, round.Before);
        var model = Safetensors.Read(round.Inputs.Model, shared, "The published model");
        var (loss, gradient) = round.Trainer.Gradient(model, patients, plan.Ridge / patients.Count);

        // A fit is not stopped early. The validation loss of its last round chooses between models.
        var isValidated = plan.Training.EarlyStopping is null && round.Order.Round == round.Order.VisitsPerSite;
        return new CreatedUpdate(stream => format.Write(stream, Array.ConvertAll(gradient, slope => (float)-slope)),
            round.Report(before.Step, 1, () => loss, isValidated ? model : null), before with { Step = before.Step + 1 });
    }
}
