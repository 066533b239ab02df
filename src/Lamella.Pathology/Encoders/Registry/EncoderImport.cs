using System.Numerics.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// Prepares an encoder for the <see cref="EncoderRegistry"/>. This is the step that parses and runs a file from others, and it writes
/// only to its own folder, so that it can run in a sandbox.
/// </summary>
internal static class EncoderImport
{
    private const int ProbeSide = 224, TestTiles = 4;

    /// <summary>Gets the files and folders that an import reads; it opens none of them.</summary>
    /// <param name="path">An ONNX file, published weights, or their folder.</param>
    /// <exception cref="LamellaException">The path has no encoder.</exception>
    public static IReadOnlyList<string> ListSources(string path)
    {
        // A link cannot be followed from its folder, when nothing else is visible.
        if (!PublishedFiles.Is(path))
            return [new FileInfo(OnnxGuard.RequireFile(path)).LinkTarget is null ? OnnxWeights.FolderOf(path) : Path.GetFullPath(path)];
        var files = PublishedFiles.Find(path);
        return [.. files.Weights, .. new[] { files.Config, files.Preprocessor }.OfType<string>()];
    }

    /// <summary>Chooses the files that an import needs among those of a published model; none if it has no weights.</summary>
    public static IReadOnlyList<string> ChooseFiles(IReadOnlyList<string> names) => PublishedFiles.Choose(names) is [_, ..] weights
        ? [.. names.Intersect([PublishedFiles.ConfigName, PublishedFiles.PreprocessorName]), .. weights] : [];

    /// <summary>Checks an encoder, runs it, and writes its files into an empty folder, as the registry keeps them.</summary>
    /// <param name="path">An ONNX file, published weights, or their folder.</param>
    /// <returns>The encoder, without name and licence.</returns>
    /// <exception cref="LamellaException">The file is refused.</exception>
    internal static RegisteredEncoder Build(string path, string folder, EncoderChoices choices, Action<JobProgress> progress)
    {
        var (scaling, like) = choices;
        var files = PublishedFiles.Is(path) ? PublishedFiles.Find(path) : null;
        var sourceSha256 = files?.Weights is [var only] ? FileDigest.Sha256(only) : null;
        like?.RequireNoOtherModel(sourceSha256, path);
        var published = files is null ? null : PublishedEncoder.Write(files, choices, folder, progress);
        var (model, source) = published is null ? (OnnxGuard.Read(path), path) : (published.Model, Path.Combine(folder, "model"));
        var options = new OnnxEncoderOptions
        {
            MicronsPerPixel = 0,
            TileSize = ProbeSide,
            Batch = 2,
            Scaling = published?.Scaling ?? scaling ?? like?.Scaling ?? InputScaling.Raw,
        };
        RegisteredEncoder added;
        (float[][] Features, TimeSpan Time)? exact;
        using (var encoder = new OnnxEncoder(model, source, options))
        {
            if (choices.InputSide is { } side && encoder.ModelSide != side)
                throw new LamellaException(ErrorCodes.UsageWrong,
                    "Only a vision transformer from published weights can get another input size.",
                    "Leave out --input-size.");
            like?.Require(encoder, path);
            added = Describe(encoder, model, source) with
            {
                Scaling = options.Scaling,
                Like = like?.Name,
                SourceSha256 = sourceSha256,
                Blocks = published?.Blocks,
                Notes = published?.Notes
            };
            exact = published is { HasInt8: true } && choices.Precision != EncoderPrecision.Float32 ? Measure(encoder) : null;
        }

        foreach (var name in published is null ? added.WeightFiles ?? [] : [])
        {
            using var weights = File.OpenRead(Path.Combine(OnnxWeights.FolderOf(source), name));
            DurableFile.Replace(Path.Combine(folder, name), weights.CopyTo);
        }

        DurableFile.Replace(Path.Combine(folder, added.FileNames.First()), stream => stream.Write(model));
        return exact is null ? added : added with { EightBits = CheckEightBits(model, source, options, exact.Value) };
    }

    private static RegisteredEncoder Describe(OnnxEncoder encoder, byte[] model, string source) => new()
    {
        Sha256 = encoder.Contract.EncoderSha256,
        Name = "",
        Licence = "",
        Bytes = model.LongLength
            + encoder.Facts.WeightFiles.Sum(file => new FileInfo(Path.Combine(OnnxWeights.FolderOf(source), file)).Length),
        WeightFiles = encoder.Facts.WeightFiles is { Count: > 0 } files ? files : null,
        Dimension = encoder.Dimension,
        InputSide = encoder.AcceptsAnySide ? null : encoder.ModelSide,
        Opset = encoder.Facts.Opset,
        Scaling = default,
        AddedAt = default,
    };

    private static EightBitCheck CheckEightBits(byte[] model, string path, OnnxEncoderOptions options,
        (float[][] Features, TimeSpan Time) exact)
    {
        using var encoder = new OnnxEncoder(model, path, options with { Arithmetic = Arithmetic.EightBits });

        // The first tile compiles the steps.
        ReferenceCheck.Features(encoder);
        var (features, time) = Measure(encoder);
        var pairs = features.Zip(exact.Features).ToList();
        return new EightBitCheck(
            pairs.Min(pair => TensorPrimitives.CosineSimilarity(pair.First, pair.Second) is var cosine && cosine <= 2 ? cosine : 0),
            pairs.Max(pair => Math.Min(1, ReferenceCheck.Distance(pair.First, pair.Second))), exact.Time / time);
    }

    /// <summary>Encodes the reference tile, and the same with its rows moved.</summary>
    private static (float[][] Features, TimeSpan Time) Measure(OnnxEncoder encoder)
    {
        var (tile, start) = (ReferenceTile.Pixels(encoder.InputSize), TimeProvider.System.GetTimestamp());
        var features = new float[TestTiles][];
        for (var i = 0; i < TestTiles; i++)
        {
            var cut = i * encoder.InputSize / (TestTiles + 1) * encoder.InputSize * 3;
            encoder.Encode([.. tile.AsSpan(cut), .. tile.AsSpan(0, cut)], features[i] = new float[encoder.Dimension]);
        }

        return (features, TimeProvider.System.GetElapsedTime(start));
    }
}
