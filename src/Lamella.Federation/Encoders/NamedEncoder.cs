namespace Lamella.Federation;

/// <summary>What a researcher needs to know to choose a published encoder. <see cref="EncoderCatalogue"/> lists them.</summary>
internal sealed record NamedEncoder
{
    /// <summary>Gets the name that <c>--like</c> takes.</summary>
    public required string Name { get; init; }

    public required string Publisher { get; init; }

    /// <summary>Gets the name of its weights on huggingface.co.</summary>
    public required string Repository { get; init; }

    /// <summary>Gets the commit of <see cref="Repository"/> that has the published file; null if Lamella knows none.</summary>
    public string? Revision { get; init; }

    /// <summary>Gets the SHA-256 of the published file of weights; null if Lamella knows none.</summary>
    public string? WeightsSha256 { get; init; }

    public required EncoderLicence Licence { get; init; }

    /// <summary>Gets the operations of its linear layers and convolutions for one tile, in billions.</summary>
    public required double Gflop { get; init; }

    /// <summary>Gets its scores in public benchmarks, where higher is better; null if Lamella lists none.</summary>
    public string? PublishedQuality { get; init; }

    /// <summary>Gets what else matters for the choice, in whole sentences; null for nothing.</summary>
    public string? Advice { get; init; }

    /// <summary>Gets whether each user must accept the publisher's terms to download the weights.</summary>
    public bool IsGated { get; init; }

    public bool IsTrainedOnPathology { get; init; } = true;

    /// <summary>Gets whether Lamella's tests use the published weights. Otherwise they use random ones of the same architecture.</summary>
    public bool HasTestedWeights { get; init; }

    /// <summary>Gets whether Lamella cannot build it from its weights, so that it must be added as an ONNX file.</summary>
    public bool NeedsOnnx { get; init; }

    /// <summary>Gets the page with its weights and their terms.</summary>
    public string DownloadPage => $"https://huggingface.co/{Repository}";

    /// <summary>Gets whether a coordinator may pass the weights on to hospitals. Otherwise each hospital downloads them.</summary>
    public bool CanTravel => Licence.IsPermissive && !IsGated;

    public bool IsPublishedFile(string? sha256) => sha256 is not null && sha256 == WeightsSha256;

    /// <summary>Says why a file may not be this model, in whole sentences; null for the published file.</summary>
    /// <param name="sha256">The file's hash; null if it is unknown, or if the weights have several files.</param>
    public string? FindDoubt(string? sha256)
    {
        if (IsPublishedFile(sha256))
            return null;
        return $"The weights are unverified: {DescribeMismatch(sha256)}. The licence and the published scores of {Name} may not apply.";
    }

    private string DescribeMismatch(string? sha256)
    {
        if (WeightsSha256 is null)
            return $"Lamella knows no hash of {Name}";
        if (sha256 is null)
            return "they were not compared with the published file";
        return $"their SHA-256 is not that of the published file ({WeightsSha256})";
    }
}
