namespace Lamella.Pathology;

/// <summary>An encoder that was written from published weights.</summary>
/// <param name="Model">The ONNX graph.</param>
/// <param name="Scaling">How the graph expects its pixels.</param>
/// <param name="Blocks">Number of its blocks.</param>
/// <param name="HasInt8">Whether it can run in 8 bits, which only vision transformers can.</param>
internal sealed record PublishedEncoder(byte[] Model, InputScaling Scaling, int Blocks, bool HasInt8)
{
    /// <summary>Models whose published configuration states another scaling than the one with which they were trained.</summary>
    private static readonly (string Name, InputScaling Trained)[] WronglyConfigured =
        [("Lunit", InputScaling.Lunit), ("Kaiko", InputScaling.Half), ("mSTAR", InputScaling.ImageNet)];

    /// <summary>Gets what may differ from the model as its makers use it.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Converts published weights. Nothing in them is executed.</summary>
    /// <param name="folder">Receives the file of weights that the graph names.</param>
    /// <exception cref="LamellaException">The files are invalid, or not of a known architecture.</exception>
    public static PublishedEncoder Write(PublishedFiles files, EncoderChoices choices, string folder, Action<JobProgress>? progress = null)
    {
        var (scaling, like) = choices;
        using var tensors = PublishedTensors.Open(files.Weights);
        tensors.Progress = progress;
        using var weights = File.Create(Path.Combine(folder, "weights.bin"));
        var encoder = new EncoderGraph(weights);
        var names = VitNames.Find(tensors);
        var resNet = names is not null ? null : ResNetGraph.Find(encoder, tensors)
            ?? throw tensors.Refused($"it has neither the tensor {new VitNames().Class} of a vision transformer nor those of a ResNet");
        var settings = like is null ? ModelConfig.Read(files, tensors)
            : like.Settings is { } known ? known with { Scale = PixelScale.Of(like.Scaling) }
            : throw tensors.Refused($"{like.Name} can only be added as an ONNX file");
        List<string> notes = like is null ? [] : [.. ModelConfig.Compare(files, like, settings, tensors)];
        settings = settings with { Side = choices.InputSide ?? settings.Side };
        resNet?.Stages = settings.Stages;
        if (settings.Heads is null != names is null)
            throw tensors.Refused($"it {(names is null ? "lacks" : "has")} the tensor {(names ?? new()).Class} of a vision transformer");

        var vit = names is null ? null : new VitGraph(encoder, tensors, names, settings);
        var scale = scaling is { } chosen ? PixelScale.Of(chosen) : settings.Scale;
        var (tiles, expected) = AddInput(encoder, vit?.Side ?? ResNetGraph.Side, scale);
        if (scaling is null && !settings.IsScaleStated)
            notes.Add("its files do not state how pixels are scaled, so ImageNet's figures are assumed. If its model card names others, "
                + "add it with --scaling");
        if (like is null && scaling is null && FindScalingDoubt(files.Weights[0], scale) is { } doubt)
            notes.Add(doubt);
        if (like is null && settings.Side is null && vit?.Side == KnownEncoder.Dinov2Side)
            notes.Add(KnownEncoder.Dinov2Note);
        var features = vit?.Apply(tiles) ?? resNet!.Apply(tiles);
        tensors.RequireAllTaken();
        weights.Flush(flushToDisk: true);
        return new PublishedEncoder(encoder.ToModel(features, vit?.Dimension ?? resNet!.Dimension, settings.Resize), expected,
            vit?.Blocks ?? resNet!.Blocks, HasInt8: vit is not null)
        {
            Notes = notes,
        };
    }

    private static string? FindScalingDoubt(string path, PixelScale stated)
    {
        foreach (var (name, trained) in WronglyConfigured)
        {
            if (path.Contains(name, StringComparison.OrdinalIgnoreCase) && !stated.Matches(PixelScale.Of(trained)))
            {
                return $"its path names {name}, whose models were trained with another scaling. If it is one, add it with --scaling "
                    + $"{trained}".ToLowerInvariant();
            }
        }

        return null;
    }

    /// <summary>Figures that have no name become part of the graph, and so do three named ones, whose encoders keep their hashes.</summary>
    private static (OnnxValue Tiles, InputScaling Scaling) AddInput(EncoderGraph encoder, int side, PixelScale scale)
    {
        var tiles = encoder.Graph.AddInput("tiles", null, 3, side, side);
        var outsideGraph = Enum.GetValues<InputScaling>().Except([InputScaling.Half, InputScaling.Lunit, InputScaling.Hibou]);
        foreach (var scaling in outsideGraph.Where(named => PixelScale.Of(named).Matches(scale)))
            return (tiles, scaling);

        return ((tiles - encoder.Add(scale.Mean, 3, 1, 1)) / encoder.Add(scale.Deviation, 3, 1, 1), InputScaling.Unit);
    }
}
