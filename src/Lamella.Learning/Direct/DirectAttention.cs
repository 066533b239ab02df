using System.Numerics;
using System.Runtime.CompilerServices;

namespace Lamella.Learning;

/// <summary>Computes y = softmax(w (tanh(v x) * sigmoid(u x))) x, as <see cref="GatedAttentionLayer"/> does.</summary>
internal sealed class DirectAttention(DirectLinear v, DirectLinear u, DirectLinear w, MatrixPool pool) : IDirectLayer
{
    /// <summary>The hidden width must be a multiple of this, so that its rows fill whole vectors here and in the engine.</summary>
    public const int WidthStep = 32;

    private Matrix tiles;
    private Matrix content;
    private Matrix gate;
    private Matrix scores;

    /// <summary>The weight of each tile in each bag [bags, tiles].</summary>
    private Matrix attention;
    private bool isJoined;

    public Matrix Forward(Matrix x, ForwardPass pass)
    {
        tiles = x;
        content = v.Forward(x, pass);
        content.Stored.tanh_();
        gate = u.Forward(x, pass);
        gate.Stored.sigmoid_();
        scores = w.Forward(ApplyGate(), pass);

        // The engine differentiates the softmax, because the order of its sums depends on the processor.
        var leaf = scores.Stored.requires_grad_();
        isJoined = pass.Owners is not null;
        if (pass.Owners is { } owners)
            attention = new Matrix(owners.Plus(leaf.t()).softmax(-1), x.Rows);
        else
            attention = new Matrix(leaf.softmax(-2), 1).Transpose();
        return pool.Multiply(attention, x);
    }

    public Matrix Backward(Matrix outputGradient)
    {
        var scoreGradient = DifferentiateScores(outputGradient);
        w.AddParameterGradients(scoreGradient);
        ReplaceBranchesByGradients(scoreGradient.Values);

        // The tiles were used three times. As in the engine, the gradient through v is added last.
        var gradient = u.Backward(gate);
        AddPoolingGradient(gradient, outputGradient);
        Elementwise.Add(gradient.Values, v.Backward(content).Values);
        return gradient;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Matrix ApplyGate()
    {
        var gated = pool.Take(gate.Rows, gate.Columns);
        var products = Elementwise.AsVectors(gated.Values);
        var contents = Elementwise.AsVectors(content.Values);
        var gates = Elementwise.AsVectors(gate.Values);
        for (var i = 0; i < products.Length; i++)
            products[i] = contents[i] * gates[i];
        return gated;
    }

    /// <summary>Gets the gradient of the scores [tiles, 1]. Joined bags store their attention in rows, a single bag in a column.</summary>
    private Matrix DifferentiateScores(Matrix outputGradient)
    {
        var attentionGradient = isJoined
            ? pool.Multiply(outputGradient, tiles.Transpose())
            : pool.Multiply(tiles, outputGradient.Transpose());
        var gradient = autograd.grad([attention.Stored], [scores.Stored], [attentionGradient.Stored])[0];
        return isJoined ? new Matrix(gradient, tiles.Rows).Transpose() : new Matrix(gradient, 1);
    }

    /// <summary>Adds to each tile's gradient that of its bag, times its attention.</summary>
    private void AddPoolingGradient(Matrix gradient, Matrix outputGradient)
    {
        if (isJoined)
            Elementwise.Add(gradient.Values, pool.Multiply(attention.Transpose(), outputGradient).Values);
        else
            Elementwise.AddOuterProduct(gradient.Values, attention.Values, outputGradient.Values);
    }

    /// <summary>Overwrites content and gate with the gradients of v x and u x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void ReplaceBranchesByGradients(ReadOnlySpan<float> scoreGradients)
    {
        var weights = Elementwise.AsVectors(w.Weight.Values);
        var contents = Elementwise.AsVectors(content.Values);
        var gates = Elementwise.AsVectors(gate.Values);
        var at = 0;
        foreach (var scoreGradient in scoreGradients)
        {
            foreach (var weight in weights)
            {
                var slope = weight * scoreGradient;
                var tanh = contents[at];
                var sigmoid = gates[at];

                // tanh' = 1 - tanh^2, which the engine rounds once; sigmoid' = (1 - sigmoid) sigmoid.
                contents[at] = slope * sigmoid * Vector.FusedMultiplyAdd(-tanh, tanh, Vector<float>.One);
                gates[at] = slope * tanh * (Vector<float>.One - sigmoid) * sigmoid;
                at++;
            }
        }
    }
}
