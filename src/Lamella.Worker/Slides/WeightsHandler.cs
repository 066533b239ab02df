namespace Lamella.Worker;

/// <summary>Builds the encoder of a study from the weights that a data steward has accepted.</summary>
internal static class WeightsHandler
{
    /// <returns>The encoder's hash.</returns>
    /// <exception cref="LamellaException">The weights are refused.</exception>
    public static string Run(WeightsJob job)
    {
        var weights = job.Extraction.Weights!;
        InputScaling? scaling = weights.Scaling is null ? null : Enum.Parse<InputScaling>(weights.Scaling, ignoreCase: true);
        var like = weights.Like is null ? null : KnownEncoder.Find(weights.Like);
        var choices = new EncoderChoices(scaling, like) { InputSide = weights.InputSize };

        // A single file may have any name, whereas the parts of a model are found by theirs.
        var tensors = weights.Files.RemoveAll(file => file.IsConfiguration);
        var source = tensors is [var single] ? Path.Combine(job.Source, single.Name) : job.Source;
        var added = new EncoderRegistry(job.Registry)
            .Add(source, job.Extraction.Licence!, job.Extraction.Encoder, folder => EncoderImport.Run(source, folder, choices));
        return added.Encoder.Sha256;
    }
}
