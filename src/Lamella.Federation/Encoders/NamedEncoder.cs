namespace Lamella.Federation;

/// <summary>What a researcher needs to know to choose a published encoder. <see cref="EncoderCatalogue"/> lists them.</summary>
internal sealed record NamedEncoder
{
    /// <summary>Gets the name that <c>--like</c> takes.</summary>
    public required string Name { get; init; }

    public required string Publisher { get; init; }

    /// <summary>Gets the name of its weights on huggingface.co.</summary>
    public required string Repository { get; init; }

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
}

/// <summary>The licence of an encoder's weights.</summary>
/// <param name="Name">Its SPDX identifier, if it has one.</param>
/// <param name="IsPermissive">Whether anybody may use the weights and pass them on.</param>
internal sealed record EncoderLicence(string Name, bool IsPermissive);
