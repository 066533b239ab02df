using System.Numerics;
using System.Numerics.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// Writes a stored vision transformer as a graph for GPUs. It takes bytes [batch, side, side, 3], and has few passes over the tokens
/// between its products. It has no convolution and no reduction, because only cuDNN has their kernels.
/// </summary>
/// <typeparam name="T">The numbers of weights and tokens. The pooling is in float32.</typeparam>
internal sealed class GpuGraph<T>(EncoderGraph encoder, StoredVit stored, int batch)
    where T : unmanaged, INumberBase<T>
{
    /// <summary>The graph sees (pixel - 128) / 128, which is exact in 16 bits.</summary>
    private const float MiddleGrey = 128;

    private readonly OnnxGraph graph = encoder.Graph;
    private readonly StoredPatches patches = stored.Patches;

    /// <summary>The tokens are the sum of these three, which the next normalisation adds up.</summary>
    private OnnxValue residual, change;
    private float[] changeBias = new float[stored.Width];

    public byte[] Write(PixelScale scale)
    {
        Embed(graph.AddInput<byte>("tiles", batch, patches.Side, patches.Side, 3), scale);
        foreach (var block in stored.Blocks)
        {
            Attend(block);
            FeedForward(block);
        }

        return encoder.ToModel(Pool().Reshape(batch, stored.Dimension), stored.Dimension, stored.Filter);
    }

    private void Embed(OnnxValue tiles, PixelScale scale)
    {
        // Each patch becomes a row of its pixels, so that the convolution is a product.
        var rowBytes = patches.Patch * 3;
        var stripes = tiles.Reshape(batch * patches.Grid, patches.Patch, patches.Grid, rowBytes);
        var rows = graph.Apply("Transpose", [stripes], ("perm", new long[] { 0, 2, 1, 3 }))
            .Reshape(batch, patches.Grid * patches.Grid, patches.Patch * rowBytes);
        var pixels = (rows.To<T>() - Add([MiddleGrey], 1)) * Add([1 / MiddleGrey], 1);

        var (kernel, bias) = FoldScaling(scale);
        var ofPatches = pixels.MatMul(Add(kernel, patches.Patch * rowBytes, patches.Width));
        var ofFirst = Add(new float[batch * patches.FirstTokens.Length], batch, patches.FirstCount, patches.Width);
        change = graph.Apply("Concat", [ofFirst, ofPatches], ("axis", 1L));

        var positions = patches.Positions.Select((position, place) => position + bias[place % patches.Width]);
        residual = Add([.. patches.FirstTokens, .. positions], 1, patches.TokenCount, patches.Width);
    }

    /// <summary>Gets the patches' weights [pixel and colour, width] and bias for the graph's pixels.</summary>
    private (float[] Kernel, float[] Bias) FoldScaling(PixelScale scale)
    {
        var area = patches.Patch * patches.Patch;
        var kernel = new float[patches.Kernel.Length];
        float[] bias = [.. patches.Bias];
        for (var colour = 0; colour < 3; colour++)
        {
            // Both scalings are linear, so the model's input is offset + slope * (the graph's pixel).
            var deviation = scale.Deviation[colour] * patches.Deviation[colour];
            var slope = MiddleGrey / scale.Range / deviation;
            var offset = slope - (scale.Mean[colour] / deviation) - (patches.Mean[colour] / patches.Deviation[colour]);
            for (var output = 0; output < patches.Width; output++)
            {
                var weights = patches.Kernel.AsSpan(((output * 3) + colour) * area, area);
                bias[output] += offset * TensorPrimitives.Sum(weights);
                for (var pixel = 0; pixel < area; pixel++)
                    kernel[(((pixel * 3) + colour) * patches.Width) + output] = slope * weights[pixel];
            }
        }

        return (kernel, bias);
    }

    private void Attend(StoredBlock block)
    {
        var norm = new FoldedNorm(block.FirstNorm);
        var normal = Normalise(norm.Rest);
        var asking = block.IsOnlyClass ? KeepClassToken(normal) : normal;
        if (block.IsOnlyClass)
            residual = KeepClassToken(residual);

        var queries = Multiply(asking, block.Attention[0], norm);
        var keys = Multiply(normal, block.Attention[1], norm);
        var values = Multiply(normal, block.Attention[2], norm);

        // The runtime uses flash attention for ONNX's own operator. Its MultiHeadAttention would ask for cuDNN even if it did not use it.
        long heads = block.Heads;
        var seen = graph.Apply("Attention", [queries, keys, values], ("q_num_heads", heads), ("kv_num_heads", heads));
        change = Multiply(seen, block.Projection);
        changeBias = block.Projection.Bias;
    }

    private void FeedForward(StoredBlock block)
    {
        var active = block.Hidden is [var gate, var values] ? ApplySwiGlu(new FoldedNorm(block.SecondNorm), gate, values)
            : ApplyGelu(block.SecondNorm, block.Hidden[0]);
        change = Multiply(active, block.Output);
        changeBias = block.Output.Bias;
    }

    private OnnxValue ApplyGelu(StoredNorm norm, StoredLayer hidden)
    {
        var product = Multiply(Normalise(norm), hidden);
        return graph.ApplyFused("BiasGelu", [product, Add(hidden.Bias, hidden.Outputs)]);
    }

    /// <summary>The runtime's fused operator does not exist for processors, so fusing these steps is left to it.</summary>
    private OnnxValue ApplySwiGlu(FoldedNorm norm, StoredLayer gateLayer, StoredLayer valueLayer)
    {
        var normal = Normalise(norm.Rest);
        var gate = Multiply(normal, gateLayer, norm);
        var values = Multiply(normal, valueLayer, norm);
        return gate * gate.Apply("Sigmoid") * values;
    }

    private OnnxValue Pool()
    {
        var tokens = residual.To<float>() + change.To<float>() + encoder.Add(changeBias, stored.Width);
        if (stored.Pooled == TokenPooling.Class)
            return NormaliseLast(tokens);

        // Each row has the share of every token in one part of the features.
        var patchCount = patches.Grid * patches.Grid;
        float[] ofMean = [.. new float[patches.FirstCount], .. Enumerable.Repeat(1f / patchCount, patchCount)];
        float[] ofClass = [1, .. new float[patches.TokenCount - 1]];
        var rows = stored.Pooled == TokenPooling.Mean ? ofMean : [.. ofClass, .. ofMean];
        var shares = encoder.Add(rows, rows.Length / patches.TokenCount, patches.TokenCount);
        return stored.NormalisesPooled ? NormaliseLast(shares.MatMul(tokens)) : shares.MatMul(NormaliseLast(tokens));
    }

    private OnnxValue NormaliseLast(OnnxValue tokens)
    {
        var norm = stored.LastNorm;
        var factors = encoder.Add(norm.Factors, stored.Width);
        return graph.Apply("LayerNormalization", [tokens, factors, encoder.Add(norm.Shifts, stored.Width)], ("epsilon", norm.Epsilon));
    }

    /// <summary>Adds the last change to the tokens, and normalises them, in one pass.</summary>
    private OnnxValue Normalise(StoredNorm norm)
    {
        // The operator's second and third output only serve training.
        OnnxValue[] outputs = [graph.CreateValue(), graph.Nothing, graph.Nothing, graph.CreateValue()];
        OnnxValue[] weights = [Add(norm.Factors, stored.Width), Add(norm.Shifts, stored.Width), Add(changeBias, stored.Width)];
        graph.ApplyFused("SkipLayerNormalization", [change, residual, .. weights], outputs, ("epsilon", norm.Epsilon));
        residual = outputs[3];
        return outputs[0];
    }

    /// <summary>Multiplies tokens with a layer's weights. Only a folded normalisation brings in its bias.</summary>
    private OnnxValue Multiply(OnnxValue tokens, StoredLayer layer, FoldedNorm? norm = null)
    {
        using var weights = new Scratch<float>(layer.Weights.Count);
        layer.Weights.Read(weights.Span);
        norm?.Fold(weights.Span, layer.Bias);
        return tokens.MatMul(Add(weights.Span, layer.Inputs, layer.Outputs));
    }

    private OnnxValue KeepClassToken(OnnxValue tokens) => tokens.Apply("Slice", encoder.Numbers(0), encoder.Numbers(1), encoder.Numbers(1));

    private OnnxValue Add(ReadOnlySpan<float> values, params ReadOnlySpan<int> shape)
    {
        using var rounded = new Scratch<T>(values.Length);
        TensorPrimitives.ConvertTruncating(values, rounded.Span);
        return encoder.Add<T>(rounded.Span, shape);
    }
}
