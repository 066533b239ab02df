using System.Runtime.Intrinsics.X86;

namespace Lamella.Learning;

/// <summary>
/// Runs an attention head and its backward pass with few calls of the engine, which cost more than a small head's arithmetic.
/// It gives the bytes of <see cref="HeadNetwork"/>. Both passes must run in one dispose scope.
/// </summary>
/// <remarks>
/// It calls the BLAS inside libtorch. A matrix product of our own is no faster, and would change the bytes on some processors.
/// </remarks>
internal sealed class DirectNetwork
{
    private readonly DirectLinear embedding;
    private readonly IDirectLayer[] layers;
    private readonly DirectLinear? lateFusion;
    private readonly List<DirectLinear> linears = [];
    private readonly MatrixPool pool = new();
    private readonly int outputs;

    private DirectNetwork(ModelShape shape, ParameterTensors parameters)
    {
        outputs = shape.Outputs;
        embedding = CreateLinear(shape.Blocks[0].Name);
        layers = [.. shape.Blocks.Skip(1).Select(CreateLayer)];
        if (shape.Fusion == Fusion.Late)
            lateFusion = new DirectLinear(Find(ModelShape.LateFusionWeight), bias: null, pool);

        IDirectLayer CreateLayer(BlockPlan plan) => plan.Block switch
        {
            LinearBlock => CreateLinear(plan.Name),
            ActivationBlock { Function: ActivationKind.LeakyRelu } => new DirectRelu(ActivationBlock.Leak),
            ActivationBlock => new DirectRelu(leak: 0),
            _ => new DirectAttention(CreateLinear($"{plan.Name}.v"), CreateLinear($"{plan.Name}.u"), CreateLinear($"{plan.Name}.w"), pool),
        };

        DirectLinear CreateLinear(string name)
        {
            var linear = new DirectLinear(Find($"{name}.weight"), Find($"{name}.bias"), pool);
            linears.Add(linear);
            return linear;
        }

        DirectParameter Find(string name)
        {
            var (place, spec) = shape.Manifest.Parameters.Index().First(parameter => parameter.Item.Name == name);
            var columns = spec.Shape[^1];
            return new DirectParameter(new Matrix(parameters.Leaves[place], columns), new Matrix(parameters.LeafGradients[place], columns));
        }
    }

    /// <summary>Creates the network; null for a head or a platform on which it would not give the engine's bytes.</summary>
    /// <param name="parameters">Parameters in the processor's memory.</param>
    public static DirectNetwork? TryCreate(ModelShape shape, ParameterTensors parameters)
    {
        var embedsTiles = shape.Input.Stage == Stage.Matrix && shape.Blocks[0].Block is LinearBlock;
        if (!embedsTiles || !shape.Blocks.All(IsSupported))
            return null;

        // Without these instructions the engine uses other kernels, which round differently.
        return Avx2.IsSupported && Fma.IsSupported && Blas.IsAvailable ? new DirectNetwork(shape, parameters) : null;
    }

    /// <summary>Computes the raw outputs [bags, outputs] of one bag, or of those in <see cref="ForwardPass.Owners"/>.</summary>
    public Tensor Forward(Tensor tiles, Tensor? covariates, ForwardPass pass)
    {
        pool.BeginPass();
        var x = embedding.Forward(new Matrix(tiles, embedding.Weight.Columns), pass);
        foreach (var layer in layers)
            x = layer.Forward(x, pass);
        if (lateFusion is not null)
        {
            var clinical = lateFusion.Forward(new Matrix(covariates!, lateFusion.Weight.Columns), pass);
            Elementwise.Add(x.Values, clinical.Values);
        }

        return x.Stored;
    }

    /// <summary>Adds the gradients of the last forward pass to those of the parameters.</summary>
    public void Backward(Tensor outputGradient)
    {
        var gradient = new Matrix(outputGradient, outputs);
        lateFusion?.AddParameterGradients(gradient);
        for (var i = layers.Length - 1; i >= 0; i--)
            gradient = layers[i].Backward(gradient);
        embedding.AddParameterGradients(gradient);
    }

    /// <summary>Frees the copies of weights. It must follow each change of the weights.</summary>
    public void ForgetWeights() => linears.ForEach(linear => linear.ForgetWeight());

    /// <summary>Frees all memory that passes have kept. It must follow the last pass; further ones remain possible.</summary>
    public void Release()
    {
        ForgetWeights();
        pool.Clear();
    }

    private static bool IsSupported(BlockPlan plan)
    {
        // The engine takes a single value for a column, and then multiplies in another order.
        if (plan.TakesCovariates || plan.In.Width == 1)
            return false;
        if (plan.Block is GatedAttentionBlock attention)
            return attention.Gated && attention.Hidden % DirectAttention.WidthStep == 0;
        return plan.Block is LinearBlock or ActivationBlock { Function: ActivationKind.Relu or ActivationKind.LeakyRelu };
    }
}
