namespace Lamella.Pathology;

/// <summary>What a comparison of bags needs to know of one.</summary>
/// <param name="Mean">The mean of each feature over a sample of tiles.</param>
/// <param name="Magnitude">The median size of that sample's values without the zeros. One huge tile does not move it.</param>
/// <param name="IsConstant">Whether the bag has several values, and all are the same.</param>
internal sealed record BagProfile(float[] Mean, double Magnitude, bool IsConstant)
{
    private const int MaxSampledTiles = 32;

    /// <summary>Gets why the bag cannot be used; null if it can.</summary>
    public LamellaException? Fault { get; private init; }

    /// <summary>Gets whether the bag has several tiles, and all have the same features.</summary>
    public bool HasEqualTiles { get; private init; }

    /// <inheritdoc cref="BagSignature.Hash"/>
    public string? Hash { get; private init; }

    public static BagProfile Read(BagHeader header, BagReadOptions reading)
    {
        try
        {
            using var features = new Scratch<float>(header.Count * header.Dimension);
            BagFile.ReadFeatures(header.Path, reading, features);
            BagErrors.RequireFinite(header.Path, features.Span, header.Dimension);
            return Describe(features.Span, header.Count, header.Dimension);
        }
        catch (LamellaException fault)
        {
            return new BagProfile([], Magnitude: 0, IsConstant: false) { Fault = fault };
        }
    }

    private static BagProfile Describe(ReadOnlySpan<float> features, int tiles, int dimension)
    {
        var sampled = Math.Min(tiles, MaxSampledTiles);
        var mean = new float[dimension];

        // The bits of positive numbers have the numbers' order, and .NET has precompiled code to sort integers.
        var sizes = new List<int>(sampled * dimension);
        for (var i = 0; i < sampled; i++)
        {
            var tile = features.Slice((int)((long)i * tiles / sampled) * dimension, dimension);
            for (var feature = 0; feature < dimension; feature++)
            {
                mean[feature] += tile[feature] / sampled;
                if (tile[feature] != 0)
                    sizes.Add(BitConverter.SingleToInt32Bits(Math.Abs(tile[feature])));
            }
        }

        sizes.Sort();
        var median = sizes.Count == 0 ? 0 : BitConverter.Int32BitsToSingle(sizes[sizes.Count / 2]);
        var isConstant = dimension > 1 && features.Length > 0 && !features.ContainsAnyExcept(features[0]);
        return new BagProfile(mean, median, isConstant)
        {
            // Shifted by one tile, only such a bag equals itself.
            HasEqualTiles = tiles > 1 && features[dimension..].SequenceEqual(features[..^dimension]),
            Hash = BagSignature.ComputeHash(features, dimension),
        };
    }
}
