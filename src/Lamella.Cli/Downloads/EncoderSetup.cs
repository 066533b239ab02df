namespace Lamella.Cli;

/// <summary>Registers an encoder on this computer, and gives it its usual contract.</summary>
internal static class EncoderSetup
{
    /// <summary>What an option calls the built-in encoder.</summary>
    public const string BuiltIn = "builtin";

    /// <summary>Says whether a name is one that Lamella prints for the built-in encoder.</summary>
    public static bool IsBuiltIn(string name) =>
        new[] { BuiltIn, StudyExtraction.BuiltInName, BuiltInEncoder.Id }.Contains(name, StringComparer.OrdinalIgnoreCase);

    public static EncoderAddition Add(EncoderRegistry registry, Request request, CancellationToken cancellation) =>
        registry.Add(request.Source, request.Licence, request.Name ?? request.CachedName, output => ConfinedWorker.AskAsync(
            new EncoderJob
            {
                Source = Path.GetFullPath(request.Source),
                Files = [.. EncoderImport.ListSources(request.Source)],
                Output = output,
                Like = request.Choices.Like?.Name,
                Scaling = request.Choices.Scaling?.ToString(),
                InputSide = request.Choices.InputSide,
                Precision = request.Choices.Precision?.ToString(),
            },
            WorkerAnswers.Encoder, "tensors converted", request.IsUnconfined, cancellation).GetAwaiter().GetResult());

    /// <summary>Creates the contract for which nothing is chosen but the encoder. It has no reference features yet.</summary>
    /// <param name="encoder">Null for the built-in one.</param>
    public static ExtractionContract CreateUsual(RegisteredEncoder? encoder)
    {
        var usual = ExtractionContract.Usual;
        if (encoder is null)
            return usual;

        var tileSize = encoder.Like is null ? usual.TileSize : KnownEncoder.Find(encoder.Like).TileSize;
        return usual with { Encoder = encoder.Sha256, Scaling = encoder.Scaling, TileSize = tileSize };
    }

    /// <summary>The weights and the choices about them; null if omitted.</summary>
    internal sealed record Request(string Source, string Licence, string? Name, EncoderChoices Choices, bool IsUnconfined)
    {
        /// <summary>Gets the name of another model in Hugging Face's cache, whose folder is called like a commit; otherwise null.</summary>
        public string? CachedName => Choices.Like is null ? HuggingFaceCache.NameOf(Source) : null;
    }
}
