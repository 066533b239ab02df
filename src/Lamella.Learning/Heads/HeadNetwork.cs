namespace Lamella.Learning;

/// <summary>
/// Executes the blocks of a <see cref="ModelShape"/>, and the fusion with covariates, on given parameter tensors. Inputs and outputs are in
/// the processor's memory; on a card, each pass copies them.
/// </summary>
internal sealed class HeadNetwork
{
    private readonly ILayer[] layers;
    private readonly int covariatesAt;
    private readonly Tensor? lateFusion;
    private readonly Device? device;
    /// <summary>Builds the layers from tensors in the manifest's order.</summary>
    /// <param name="device">The card that has the tensors; null: the processor.</param>
    public HeadNetwork(ModelShape shape, IReadOnlyList<Tensor> parameters, Device? device = null)
    {
        this.device = device;
        var byName = shape.Manifest.Parameters.Select((p, i) => (p.Name, Tensor: parameters[i])).ToDictionary(x => x.Name, x => x.Tensor);
        var factory = new LayerFactory(byName);
        var blocks = shape.Blocks.Select(b => b.Block).ToList();
        // Once the last block that compares tiles has run, a head that takes the class token needs no other row.
        var last = blocks.Exists(b => b is TakeClassTokenBlock)
            ? blocks.FindLastIndex(LayerFactory.ComparesTiles) : -1;
        var shown = shape.Blocks.ToList().FindLastIndex(LayerFactory.AttendsFromToken);
        layers = [.. shape.Blocks.Select((b, i) => factory.Create(b, explainsByToken: i == shown, onlyToken: i == last))];
        covariatesAt = shape.Blocks.Index().FirstOrDefault(b => b.Item.TakesCovariates, (-1, null!)).Index;
        lateFusion = shape.Fusion == Fusion.Late ? byName[ModelShape.LateFusionWeight] : null;

        // Joined bags round their sums differently, and the models of other heads are fixed to the bit.
        JoinsBags = device is null && shape.Spec is { Head: "attention", Blocks: [LinearBlock, ActivationBlock, GatedAttentionBlock, ..] };
        JoinsInputs = shape.Members > 1;
    }

    /// <summary>Gets whether the bags of a batch go through the head in one pass, which saves calls of the engine.</summary>
    public bool JoinsBags { get; }

    /// <summary>Gets whether joined bags are also embedded together. Otherwise <see cref="Embed"/> takes them one by one.</summary>
    public bool JoinsInputs { get; }

    /// <summary>Applies the first block to a bag.</summary>
    public Tensor Embed(Tensor bag, ForwardPass pass) => layers[0].Forward(bag, pass);

    /// <summary>Computes the raw outputs [patients, outputs].</summary>
    /// <param name="x">
    /// One bag [tiles, features], or vectors [patients, features]. After the blocks that only look at single tiles also many bags of one
    /// size [bags, tiles, features]; outputs are then [bags, 1, outputs].
    /// </param>
    /// <param name="covariates">Covariates [patients, columns] for fusion; may be null.</param>
    /// <param name="pass">Options of the pass.</param>
    /// <param name="first">The block that takes <paramref name="x"/>.</param>
    public Tensor Forward(Tensor x, Tensor? covariates, ForwardPass pass, int first = 0)
    {
        if (device is null)
            return Run(x, covariates, pass, first);
        var output = Run(x.to(device, copy: true), covariates?.to(device, copy: true), pass, first).cpu();
        pass.TileScores = pass.TileScores?.cpu();
        return output;
    }

    private Tensor Run(Tensor x, Tensor? covariates, ForwardPass pass, int first)
    {
        for (var i = first; i < layers.Length; i++)
        {
            if (i == covariatesAt)
                x = cat([x, covariates!.expand([.. x.shape[..^1], -1])], -1);
            x = layers[i].Forward(x, pass);
        }

        return lateFusion is null ? x : x.Plus(nn.functional.linear(covariates!, lateFusion, null));
    }
}
