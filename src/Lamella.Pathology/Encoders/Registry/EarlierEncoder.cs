namespace Lamella.Pathology;

/// <summary>
/// The other encoder that release 0.2 made from the same weights: Phikon with another epsilon, or a DINOv2 at the side of its position
/// embeddings. The contracts of that release name its hash, and nothing else finds it.
/// </summary>
/// <remarks>It is written when the weights are added, because an extraction has neither the weights nor a writable registry.</remarks>
/// <param name="Like">The name of the <see cref="KnownEncoder"/> that it was converted as; null if its configuration described it.</param>
internal sealed record EarlierEncoder(string Sha256, long Bytes, int InputSide, InputScaling Scaling, string? Like)
{
    /// <summary>The folder with its files, inside that of an import.</summary>
    public const string FolderName = "earlier";

    /// <summary>Converts weights as release 0.2 did.</summary>
    /// <param name="source">What was imported.</param>
    /// <param name="imported">The folder of that import.</param>
    /// <param name="made">The result of that import.</param>
    /// <returns>Null if that release gave the same encoder, or none.</returns>
    public static EarlierEncoder? Write(string source, string imported, EncoderChoices choices, RegisteredEncoder made)
    {
        if (!PublishedFiles.Is(source))
            return null;
        var files = PublishedFiles.Find(source);
        var folder = Path.Combine(imported, FolderName);
        try
        {
            return FindChoices(files, choices, made) is { } earlier ? WriteFiles(files, earlier, folder, made) : null;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.EncoderRefused)
        {
            // A named model needs no configuration that fits. Release 0.2 did, so it wrote no contract for these files.
            return null;
        }
    }

    private static EncoderChoices? FindChoices(PublishedFiles files, EncoderChoices choices, RegisteredEncoder made)
    {
        var name = made.Like ?? EncoderCatalogue.Recognise(made.SourceSha256)?.Name;
        if (name is not null && KnownEncoder.Find(name).WithLegacyEpsilon() is { } legacy)
            return new EncoderChoices(choices.Scaling, legacy) { InputSide = legacy.InputSide };
        if (files.Config is null || files.Preprocessor is null)
            return null;

        // Only the preprocessor of a DINOv2 sets a side, which release 0.2 did not read.
        using var tensors = PublishedTensors.Open(files.Weights);
        if (VitNames.Find(tensors) is not { } names || ModelConfig.Read(files, tensors).Side is not { } statedSide)
            return null;
        var grid = (int)Math.Sqrt(tensors.SideOf(names.Positions, 1));
        var storedSide = grid * tensors.SideOf(names.Patches + ".weight", 2);
        return storedSide == statedSide ? null : new EncoderChoices(choices.Scaling, Like: null) { InputSide = storedSide };
    }

    private static EarlierEncoder? WriteFiles(PublishedFiles files, EncoderChoices choices, string folder, RegisteredEncoder made)
    {
        Directory.CreateDirectory(folder);
        var written = PublishedEncoder.Write(files, choices, folder);
        var modelSha256 = Convert.ToHexStringLower(SHA256.HashData(written.Model));
        var sha256 = EncoderDigest.Create(modelSha256, Path.Combine(folder, "model"), made.WeightFiles!);
        if (sha256 == made.Sha256)
            return null;

        DurableFile.Replace(Path.Combine(folder, sha256 + ".onnx"), stream => stream.Write(written.Model));
        var bytes = new DirectoryInfo(folder).GetFiles().Sum(file => file.Length);
        return new EarlierEncoder(sha256, bytes, choices.InputSide!.Value, written.Scaling, choices.Like?.Name);
    }
}
