using System.Runtime.InteropServices;

namespace Lamella.Pathology.Tests;

public sealed class PairAttentionTests : FolderTests
{
    private const int Heads = 2, HeadWidth = 40, Width = Heads * HeadWidth;

    /// <summary>The room for a row of results, and for what may be touched after it.</summary>
    private const int Stride = 128;

    [Theory]
    [InlineData(1)]
    [InlineData(17)]
    [InlineData(32)]
    [InlineData(50)]
    [InlineData(69)]
    public void Every_vector_width_attends_to_every_token(int tokens)
    {
        using var block = CreateBlock();
        var layer = block.Attention;
        var random = new RandomStream(1, "", "attention", (ulong)tokens);
        int[] sums = [.. Enumerable.Range(0, tokens * layer.Outputs).Select(_ => (int)(1000 * random.NextGaussian()))];
        var exact = AttendPlainly(layer, sums, tokens);

        float[][] ofWidths =
            [Attend<Lanes128>(block, sums, tokens), Attend<Lanes256>(block, sums, tokens), Attend<Lanes512>(block, sums, tokens)];

        Assert.All(ofWidths, seen => Assert.InRange(seen.Zip(exact, (own, plain) => Math.Abs(own - plain)).Max(), 0, 0.003));
    }

    /// <summary>Gets the step that gives the layer's outputs a deviation near 1.</summary>
    private static unsafe float GetTokenStep(RoundedLayer layer) => 0.001f / layer.Steps[0];

    private static unsafe double[] AttendPlainly(RoundedLayer layer, int[] sums, int tokens)
    {
        double Read(int token, int part, int channel)
        {
            var output = (part * layer.PartWidth) + channel;
            return sums[(token * layer.Outputs) + output] * layer.Steps[output] * GetTokenStep(layer);
        }

        var seen = new List<double>();
        foreach (var query in Enumerable.Range(0, tokens))
        {
            foreach (var head in Enumerable.Range(0, Width).Chunk(HeadWidth))
            {
                var scores = Enumerable.Range(0, tokens).Select(key => head.Sum(at => Read(query, 0, at) * Read(key, 1, at)));
                var powers = scores.Select(score => Math.Exp(score / Math.Sqrt(HeadWidth))).ToList();
                seen.AddRange(head.Select(at => powers.Select((power, key) => power * Read(key, 2, at)).Sum() / powers.Sum()));
            }
        }

        return [.. seen];
    }

    private static unsafe float[] Attend<T>(RoundedBlock block, int[] sums, int tokens)
        where T : struct, ILanes<T>
    {
        using var memory = new AlignedMemory();
        var integers = memory.Copy(MemoryMarshal.Cast<int, float>(sums), sums.Length + Stride);
        var steps = memory.Copy([.. Enumerable.Repeat(GetTokenStep(block.Attention), tokens)], tokens);
        var seen = memory.Allocate(tokens * Stride);

        new PairAttention<T>(tokens, HeadWidth, memory).Apply(block, integers, steps, tokens, seen, Stride);

        return [.. new Span<float>(seen, tokens * Stride).ToArray().Chunk(Stride).SelectMany(row => row[..Width])];
    }

    private RoundedBlock CreateBlock()
    {
        File.WriteAllBytes(PathOf("weights"), MemoryMarshal.AsBytes(Enumerable.Repeat(1f, Width * Width).ToArray().AsSpan()));
        var layer = new StoredLayer(new StoredFloats(PathOf("weights"), 0, Width * Width), new float[Width]);
        var norm = new StoredNorm(new float[Width], new float[Width], Epsilon: 1);
        return new RoundedBlock(new StoredBlock(norm, [layer, layer, layer], layer, norm, [layer], layer) { Heads = Heads });
    }
}
