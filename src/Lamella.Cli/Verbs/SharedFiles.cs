namespace Lamella.Cli;

/// <summary>Finds the files of an encoder that a researcher shares.</summary>
internal sealed class SharedFiles
{
    private readonly Dictionary<WeightsFile, string> paths = [];

    /// <param name="source">Published weights, or their folder.</param>
    /// <exception cref="LamellaException">The files are missing or too large, or must not travel.</exception>
    public SharedFiles(string source, EncoderChoices choices, SharingTerms terms)
    {
        if (!PublishedFiles.Is(source))
            throw new LamellaException(ErrorCodes.EncoderRefused, $"'{source}' is neither a file of weights nor their folder.",
                "Name the publisher's model.safetensors. An ONNX graph is never sent: each hospital adds it with 'encoder add'.");

        // A named encoder is built without its configuration, which its publisher may edit at any time.
        var needed = choices.Like is null ? EncoderImport.ListSources(source) : PublishedFiles.Find(source).Weights;
        RequireSize(needed.Sum(GetLength));
        foreach (var path in needed)
            paths[new WeightsFile(Path.GetFileName(path), GetLength(path), FileDigest.Sha256(path))] = path;
        var found = new EncoderWeights
        {
            Files = [.. paths.Keys],
            Like = choices.Like?.Name,
            InputSize = choices.InputSide,
            Scaling = choices.Scaling is { } scaling ? YamlText.Of(scaling) : null,
        };
        Weights = found with { DownloadFrom = terms.FindDownload(found) };
        foreach (var (wrong, _) in ExtractionSchema.FindConflicts(Weights))
            throw new LamellaException(ErrorCodes.EncoderRefused, wrong, "Share the weights as safetensors, or add --download-from.");
    }

    public EncoderWeights Weights { get; }

    /// <summary>Opens a file that the coordinator asks for.</summary>
    /// <exception cref="LamellaException">The file must not travel, or is unknown.</exception>
    public Stream Open(WeightsFile file)
    {
        if (!Weights.Travels || !paths.TryGetValue(file, out var path))
            throw new LamellaException(ErrorCodes.RequestRefused, "The coordinator asks for a file that was not offered.",
                "Tell its operator.");
        return File.OpenRead(path);
    }

    /// <summary>Opens the file, because a download cache consists of links, whose own length is another.</summary>
    private static long GetLength(string path)
    {
        using var file = File.OpenHandle(path);
        return RandomAccess.GetLength(file);
    }

    private static void RequireSize(long bytes)
    {
        if (bytes > EncoderWeights.MaxBytes)
            throw new LamellaException(ErrorCodes.EncoderRefused,
                $"The weights have {Readable.Bytes(bytes)}, and a study can bring at most {Readable.Bytes(EncoderWeights.MaxBytes)}.",
                "Choose a smaller encoder, or ask each hospital to add this one with 'encoder add'.");
    }
}
