namespace Lamella.Learning;

/// <summary>Creates the layer of each kind of block, with its parameters.</summary>
internal sealed class LayerFactory(IReadOnlyDictionary<string, Tensor> parameters)
{
    /// <summary>Gets whether each row of a block's output rests on other tiles, too.</summary>
    public static bool ComparesTiles(Block block) => block is SelfAttentionBlock or NystromAttentionBlock or PositionConvolutionBlock;

    /// <summary>Gets whether a block can score tiles by the class token's attention to them.</summary>
    public static bool AttendsFromToken(BlockPlan plan) =>
        plan is { Block: SelfAttentionBlock or NystromAttentionBlock, In: { Rows: 0, HasToken: true } };

    /// <param name="explainsByToken">Whether this block's attention is the one that is shown.</param>
    /// <param name="onlyToken">Whether only the class token's row is needed afterwards.</param>
    public ILayer Create(BlockPlan plan, bool explainsByToken, bool onlyToken)
    {
        var name = plan.Name;
        var rowsAreTiles = plan.In.Rows == 0;
        var pool = new AttentionPool(plan.In.HasToken, rowsAreTiles);
        return plan.Block switch
        {
            LinearBlock => Linear(name),
            ActivationBlock b => new ActivationLayer(b.Function),
            DropoutBlock b => new DropoutLayer(b.Rate),
            LayerNormBlock => Norm(name),
            GatedAttentionBlock b => new GatedAttentionLayer(
                Linear($"{name}.v"), b.Gated ? Linear($"{name}.u") : null, Linear($"{name}.w"), pool),
            LinearAttentionBlock => new LinearAttentionLayer(parameters[$"{name}.weight"], pool),
            TopBottomBlock b => new TopBottomLayer(b.Top, b.Bottom, rowsAreTiles && !plan.In.HasToken),
            PoolBlock b => new PoolLayer(b.Function),
            SelfAttentionBlock b => new SelfAttentionLayer(
                Norm($"{name}.norm"), Linear($"{name}.qkv"), Linear($"{name}.proj"), b.Heads, b.Dropout, explainsByToken,
                onlyToken),
            FeedForwardBlock b => new FeedForwardLayer(Norm($"{name}.norm"), Linear($"{name}.up"), Linear($"{name}.down"), b.Dropout),
            ClassTokenBlock => new ClassTokenLayer(parameters[$"{name}.token"]),
            TakeClassTokenBlock => new TakeClassTokenLayer(),
            NystromAttentionBlock b => new NystromAttentionLayer(
                Norm($"{name}.norm"), parameters[$"{name}.qkv.weight"], Linear($"{name}.proj"), parameters[$"{name}.residual.weight"],
                b.Heads, b.Landmarks, explainsByToken, onlyToken),
            PositionConvolutionBlock =>
                new PositionConvolutionLayer([Weights($"{name}.c7"), Weights($"{name}.c5"), Weights($"{name}.c3")], plan.In.HasToken),
        };
    }

    private LinearLayer Linear(string name) => new(parameters[$"{name}.weight"], parameters[$"{name}.bias"]);

    private NormLayer Norm(string name) => new(parameters[$"{name}.weight"], parameters[$"{name}.bias"]);

    private (Tensor Weight, Tensor Bias) Weights(string name) => (parameters[$"{name}.weight"], parameters[$"{name}.bias"]);
}
