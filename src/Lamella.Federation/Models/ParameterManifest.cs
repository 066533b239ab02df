namespace Lamella.Federation;

/// <summary>The distribution of initial values.</summary>
internal enum InitLaw
{
    Zeros,

    Ones,

    /// <summary>Uniform in (-scale, scale).</summary>
    Uniform,

    /// <summary>Normal with mean 0 and standard deviation scale.</summary>
    Normal,

    /// <summary>Every value is the scale.</summary>
    Constant,
}

/// <summary>A parameter tensor.</summary>
/// <param name="Name">Unique name, as in the safetensors file.</param>
/// <param name="Shape">Row-major shape; every dimension at least 1.</param>
/// <param name="Law">Distribution of its initial values.</param>
/// <param name="Scale">Scale of that distribution; 0 for constants.</param>
internal sealed record ParameterSpec(string Name, ImmutableArray<int> Shape, InitLaw Law, double Scale)
{
    /// <summary>Gets the number of values.</summary>
    public int Count => Shape.Aggregate(1, (product, extent) => checked(product * extent));
}

/// <summary>
/// The names, shapes and initial distributions of a model's parameters. Weights are one flat float32 array in this order, row-major within
/// each tensor.
/// </summary>
internal sealed class ParameterManifest
{
    /// <summary>Creates the manifest from parameters in model order.</summary>
    public ParameterManifest(IEnumerable<ParameterSpec> parameters)
    {
        Parameters = [.. parameters];
        var duplicate = Parameters.GroupBy(p => p.Name, StringComparer.Ordinal).FirstOrDefault(g => g.Count() > 1);
        if (duplicate is not null)
            throw new ArgumentException($"Two parameters are named '{duplicate.Key}'.", nameof(parameters));
        TotalCount = Parameters.Sum(p => p.Count);
        Offsets = [.. Parameters.Select((_, i) => Parameters.Take(i).Sum(p => p.Count))];
    }

    /// <summary>Gets the parameters.</summary>
    public ImmutableArray<ParameterSpec> Parameters { get; }

    /// <summary>Gets the start of each parameter in the flat array.</summary>
    public ImmutableArray<int> Offsets { get; }

    /// <summary>Gets the number of all values.</summary>
    public int TotalCount { get; }

    /// <summary>Draws the initial weights [TotalCount], which depend only on this manifest and the seed.</summary>
    public float[] InitialWeights(ulong seed)
    {
        var weights = new float[TotalCount];
        var key = RandomStream.KeyOf(seed, "", Purposes.InitialWeights);
        for (var i = 0; i < Parameters.Length; i++)
        {
            var p = Parameters[i];
            var stream = new RandomStream(key, (ulong)i);
            foreach (ref var value in weights.AsSpan(Offsets[i], p.Count))
            {
                value = p.Law switch
                {
                    InitLaw.Ones => 1f,
                    InitLaw.Constant => (float)p.Scale,
                    InitLaw.Uniform => (float)((2.0 * stream.NextDouble() - 1.0) * p.Scale),
                    InitLaw.Normal => (float)(stream.NextGaussian() * p.Scale),
                    _ => 0f,
                };
            }
        }

        return weights;
    }
}
