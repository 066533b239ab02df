namespace Lamella.Simulation;

/// <summary>Trains a central model as an arm of a study.</summary>
internal sealed class CentralArm(ArmContext context, StudyProtocol protocol, ArmKey key, DrawSource draws,
    IReadOnlyList<SiteExamples> hospitals) : ICentralTrainingObserver
{
    /// <summary>Runs the rest of the arm.</summary>
    public ArmModel Run(CancellationToken cancellation)
    {
        var training = new CentralTraining(protocol, context.Shape, draws, key.Seed, hospitals, context.Bags)
        {
            // In a local study, this arm is the study's model. Baselines fit their own regression.
            Regression = key.Arm == ArmNames.Federated ? context.ReadRegression?.Invoke(key.Seed) : null,
        };
        var (weights, units, curve) = training.Run(context.Folder.PathOf("state", "arms", key.FileName + ".checkpoint"), this,
            cancellation);
        return new ArmModel(units, weights, curve);
    }

    public void OnStep(StepProgress step, int before, int total) =>
        context.Progress.OnStepFinished(key.Label, key.Arm, step.Done, step.Steps);

    public void SaveCheckpoint(string file, TrainingCheckpoint checkpoint) => context.Checkpoint(file, checkpoint);

    public void OnUnitFinished(int unit, int units) => context.Progress.OnUnitFinished(key.Label, unit, units);
}
