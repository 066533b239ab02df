namespace Lamella.Worker;

/// <summary>The model that a site trains alone for comparison, once per seed.</summary>
/// <param name="folder">The job folder where it is stored.</param>
/// <param name="progress">Receives progress after every step.</param>
internal sealed class LocalModel(string folder, Action<StepProgress> progress) : ICentralTrainingObserver
{
    private readonly string model = Path.Combine(folder, JobFolder.LocalModel),
        checkpoint = Path.Combine(folder, JobFolder.LocalCheckpoint);

    /// <summary>Gets the weights, and trains them first if missing. They equal the local arm of a simulation with this seed.</summary>
    public float[] Train(StudyProtocol protocol, ModelShape shape, DrawSource draws, ulong seed, SiteExamples patients, BagCache bags,
        CancellationToken cancellation)
    {
        // The file of a final fit has no room for the models of folds, which are fitted in moments.
        if (File.Exists(model) && !protocol.Plan.Methods[0].HasFinalFit)
        {
            using var file = File.OpenRead(model);
            return Safetensors.Read(file, shape.Finished, model);
        }

        var (weights, _, _) = new CentralTraining(protocol, shape, draws, seed, [patients], bags).Run(checkpoint, this, cancellation);
        DurableFile.Replace(model, stream => Safetensors.Write(stream, shape.Finished, FoldModels.Select(protocol, weights, null)));
        File.Delete(checkpoint);
        return weights;
    }

    public void OnStep(StepProgress step, int before, int total) => progress(new StepProgress(before + step.Done, total, step.Loss));

    public void SaveCheckpoint(string file, TrainingCheckpoint checkpoint) => DurableFile.Replace(file, checkpoint.Write);
}
