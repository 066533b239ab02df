namespace Lamella.Federation;

/// <summary>An encoder's files as they were published, with the choices that convert them to the same encoder everywhere.</summary>
internal sealed record EncoderWeights
{
    /// <summary>The maximum size of all files together. The largest named encoders have 4.5 GB.</summary>
    public const long MaxBytes = 5_000_000_000;

    public required ImmutableArray<WeightsFile> Files { get; init; }

    /// <summary>Gets where each hospital downloads the files; null if they come from the coordinator.</summary>
    public string? DownloadFrom { get; init; }

    /// <summary>Gets the named encoder that they are; null if their configuration describes the model.</summary>
    public string? Like { get; init; }

    /// <summary>Gets the side of the model's input in pixels; null: as it is published.</summary>
    public int? InputSize { get; init; }

    /// <summary>Gets how the model needs its pixels scaled; null: as it is published.</summary>
    public string? Scaling { get; init; }

    internal bool Travels => DownloadFrom is null;

    internal long Bytes => Files.Sum(file => file.Bytes);

    /// <summary>Gets the hash of the file with the tensors; null if they are in several.</summary>
    internal string? TensorsSha256 => Files.RemoveAll(file => file.IsConfiguration) is [var only] ? only.Sha256 : null;

    /// <summary>Says why they may not be the encoder that <see cref="Like"/> names; null if they are, or if it names none.</summary>
    internal string? FindDoubt() => EncoderCatalogue.Find(Like ?? "")?.FindDoubt(TensorsSha256);
}

/// <param name="Name">The file's name, without a folder.</param>
internal sealed record WeightsFile(string Name, long Bytes, string Sha256)
{
    internal bool IsConfiguration => Name.EndsWith(".json", StringComparison.Ordinal);

    /// <summary>Gets whether its format has only tensors or settings, unlike a pickle or a graph.</summary>
    internal bool IsPlain => IsConfiguration || Name.EndsWith(".safetensors", StringComparison.Ordinal);
}
