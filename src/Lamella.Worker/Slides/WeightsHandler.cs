namespace Lamella.Worker;

/// <summary>Builds encoders from their weights.</summary>
internal static class WeightsHandler
{
    /// <summary>Builds the encoder that a command adds.</summary>
    public static RegisteredEncoder Import(EncoderJob job, Action<JobProgress> progress)
    {
        var choices = ReadChoices(job.Scaling, job.Like, job.Precision) with { InputSide = job.InputSide };
        var made = EncoderImport.Build(job.Source, job.Output, choices, progress);
        return made with { Earlier = EarlierEncoder.Write(job.Source, job.Output, choices, made) };
    }

    /// <summary>Builds the encoder of a study, in its precision, from the weights that a data steward has accepted.</summary>
    /// <returns>The encoder's hash.</returns>
    /// <exception cref="LamellaException">The weights are refused.</exception>
    public static string Run(WeightsJob job, Action<JobProgress> progress)
    {
        var weights = job.Extraction.Weights!;
        var choices = ReadChoices(weights.Scaling, weights.Like, job.Extraction.Precision) with { InputSide = weights.InputSize };

        // A single file may have any name, whereas the parts of a model are found by theirs.
        var tensors = weights.Files.RemoveAll(file => file.IsConfiguration);
        var source = tensors is [var single] ? Path.Combine(job.Source, single.Name) : job.Source;
        var added = new EncoderRegistry(job.Registry)
            .Add(source, job.Extraction.Licence!, job.Extraction.Encoder, folder => EncoderImport.Build(source, folder, choices, progress));
        return added.Encoder.Sha256;
    }

    private static EncoderChoices ReadChoices(string? scaling, string? like, string? precision)
    {
        var known = like is null ? null : KnownEncoder.Find(like);
        return new EncoderChoices(Parse<InputScaling>(scaling), known) { Precision = Parse<EncoderPrecision>(precision) };
    }

    private static T? Parse<T>(string? name) where T : struct, Enum => name is null ? null : Enum.Parse<T>(name, ignoreCase: true);
}
