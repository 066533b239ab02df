using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Pathology;

/// <summary>
/// Computes attention with pairs of 16-bit integers, of which a processor multiplies twice as many as floats. A channel is paired with the
/// one that is half a head further on, and a key with the one that is a vector further on. It takes one head and a few queries at a time,
/// so that their scores stay in the nearest cache.
/// </summary>
internal sealed unsafe class PairAttention<T>
    where T : struct, ILanes<T>
{
    /// <summary>The rows that share each loaded vector in a product.</summary>
    private const int Rows = 4;

    /// <summary>The queries that share each strip of keys or values, while it is in the nearest cache.</summary>
    private const int Queries = 4 * Rows;

    /// <summary>The rows of sums that are fetched into the cache before they are read.</summary>
    private const int RowsAhead = 8;

    /// <summary>The weights of a query add up to this, so their products with values of the same size fit into 32 bits.</summary>
    private const float Levels = short.MaxValue;

    private readonly int tokens, headWidth, channels, keys, filledPairs;
    private readonly float* plain, queries, keyPairs, valuePairs, scores, weights, mixed, edge;

    /// <summary>The largest query and key whose sum of products fits into 32 bits.</summary>
    private readonly float scoreLevels;

    public PairAttention(int tokens, int headWidth, AlignedMemory memory)
    {
        this.tokens = tokens;
        this.headWidth = headWidth;
        channels = AlignedMemory.RoundUp(headWidth, 2 * T.Count);
        keys = AlignedMemory.RoundUp(tokens, 2 * T.Count);

        // The last strip of keys is often nearly empty, because the class token adds one to a square number.
        var beforeLastStrip = keys - (2 * T.Count);
        filledPairs = (beforeLastStrip / 2) + Math.Min(tokens - beforeLastStrip, T.Count);
        scoreLevels = MathF.Floor(MathF.Sqrt(int.MaxValue / (float)headWidth)) - 1;
        plain = memory.Allocate(keys * channels);
        queries = memory.Allocate(keys * channels / 2);
        keyPairs = memory.Allocate(keys * channels / 2);
        valuePairs = memory.Allocate(keys * channels / 2);
        scores = memory.Allocate(Queries * keys);
        weights = memory.Allocate(Queries * keys / 2);
        mixed = memory.Allocate(Queries * channels);
        edge = memory.Allocate(2 * channels);
    }

    /// <summary>Attends for the first tokens. It reads and writes up to two vectors beyond the last head.</summary>
    /// <param name="sums">The layer's integer sums of all tokens.</param>
    /// <param name="steps">The step of each token.</param>
    /// <param name="seen">Receives a row of each attending token.</param>
    /// <param name="stride">The distance between these rows.</param>
    public void Apply(RoundedBlock block, float* sums, float* steps, int count, float* seen, int stride)
    {
        var layer = block.Attention;
        for (var first = 0; first < block.Heads * headWidth; first += headWidth)
        {
            var keyStep = Read(layer, sums, steps, layer.PartWidth + first, tokens) / scoreLevels;
            PairChannels(keyStep, tokens);
            TransposeKeys();
            var valueStep = Read(layer, sums, steps, (2 * layer.PartWidth) + first, tokens) / Levels;
            PairValues(valueStep);
            var queryStep = Read(layer, sums, steps, first, count) / scoreLevels;
            PairChannels(queryStep, count);

            var toExponent = queryStep * keyStep * LaneMath<T>.Log2OfE / MathF.Sqrt(headWidth);
            for (var query = 0; query < count; query += Queries)
            {
                var rows = Math.Min(Queries, count - query);
                Multiply(queries + (query * channels / 2), rows, channels / 2, keyPairs, channels / 2, keys, scores);
                for (var row = 0; row < rows; row++)
                    Softmax(scores + (row * keys), toExponent, weights + (row * keys / 2));
                Multiply(weights, rows, keys / 2, valuePairs, filledPairs, channels, mixed);
                Write(rows, valueStep / Levels, seen + (query * stride) + first, stride);
            }
        }
    }

    /// <summary>Multiplies [rows, pairs] by [pairs, columns], which is stored in strips of two vectors, into [rows, columns].</summary>
    /// <param name="stride">The distance between the rows on the left.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Multiply(float* left, nint rows, nint stride, float* right, nint pairs, nint columns, float* result)
    {
        for (nint column = 0; column < columns; column += 2 * T.Count)
        {
            for (nint row = 0; row < rows; row += Rows)
                MultiplyStrip(left + (row * stride), stride, right + (column * pairs), pairs, result + (row * columns) + column, columns);
        }
    }

    /// <summary>Multiplies four rows by one strip, and stores the sums as floats.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void MultiplyStrip(float* left, nint stride, float* strip, nint pairs, float* target, nint columns)
    {
        T a0 = default, a1 = default, b0 = default, b1 = default, c0 = default, c1 = default, d0 = default, d1 = default;
        var lower = left + (2 * stride);
        for (var upper = left; upper < left + pairs; upper++, lower++, strip += 2 * T.Count)
        {
            var first = T.Load(strip);
            var second = T.Load(strip + T.Count);
            Accumulate(T.Repeat(*upper), first, second, ref a0, ref a1);
            Accumulate(T.Repeat(upper[stride]), first, second, ref b0, ref b1);
            Accumulate(T.Repeat(*lower), first, second, ref c0, ref c1);
            Accumulate(T.Repeat(lower[stride]), first, second, ref d0, ref d1);
        }

        Store(a0, a1, target);
        Store(b0, b1, target + columns);
        Store(c0, c1, target + (2 * columns));
        Store(d0, d1, target + (3 * columns));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Accumulate(T pair, T first, T second, ref T firstSum, ref T secondSum)
    {
        firstSum = T.AddIntegers(firstSum, T.MultiplyPairs(pair, first));
        secondSum = T.AddIntegers(secondSum, T.MultiplyPairs(pair, second));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store(T first, T second, float* target)
    {
        first.ToFloats().Store(target);
        second.ToFloats().Store(target + T.Count);
    }

    /// <summary>Reads a head's outputs of the first tokens into <see cref="plain"/>.</summary>
    /// <returns>Their largest magnitude.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private float Read(RoundedLayer layer, float* sums, float* steps, int first, int count)
    {
        // Beyond the head, steps and bias are 0.
        var width = channels;
        var ownSteps = edge;
        var ownBias = edge + width;
        new Span<float>(layer.Steps + first, headWidth).CopyTo(new Span<float>(ownSteps, width));
        new Span<float>(layer.Bias + first, headWidth).CopyTo(new Span<float>(ownBias, width));

        var largest = T.Repeat(RoundedLayer.Tiny);
        nint ahead = RowsAhead * layer.Outputs;
        for (var token = 0; token < count; token++)
        {
            var source = sums + (token * layer.Outputs) + first;
            var target = plain + (token * width);
            var step = T.Repeat(steps[token]);
            for (nint at = 0; at < width; at += T.Count)
            {
                // The rows are too far apart for the processor to guess the next.
                if (Sse.IsSupported)
                    Sse.Prefetch0(source + ahead + at);
                var value = TokenSteps<T>.Scale(source, ownSteps, ownBias, at, step);
                largest = T.Max(largest, LaneMath<T>.Abs(value));
                value.Store(target + at);
            }
        }

        return largest.Greatest();
    }

    /// <summary>Rounds the first rows of <see cref="plain"/> into <see cref="queries"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PairChannels(float step, int count)
    {
        var half = channels / 2;
        var inverse = T.Repeat(1 / step);
        var target = queries;
        for (var row = plain; row < plain + (count * channels); row += channels)
        {
            for (nint at = 0; at < half; at += T.Count, target += T.Count)
                LaneMath<T>.Pair(T.Load(row + at), T.Load(row + half + at), inverse).Store(target);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void TransposeKeys()
    {
        var half = channels / 2;
        var strip = 2 * T.Count;
        for (var key = 0; key < tokens; key++)
        {
            var source = (int*)queries + (key * half);
            var target = (int*)keyPairs + (key / strip * strip * half) + (key % strip);
            for (var pair = 0; pair < half; pair++, target += strip)
                *target = source[pair];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PairValues(float step)
    {
        var partner = T.Count * channels;
        var inverse = T.Repeat(1 / step);
        var target = valuePairs;
        for (var strip = plain; strip < plain + channels; strip += 2 * T.Count)
        {
            for (var pair = 0; pair < filledPairs; pair++, target += 2 * T.Count)
            {
                var key = (2 * pair) - (pair % T.Count);
                var at = strip + (key * channels);
                LaneMath<T>.Pair(T.Load(at), T.Load(at + partner), inverse).Store(target);
                LaneMath<T>.Pair(T.Load(at + T.Count), T.Load(at + partner + T.Count), inverse).Store(target + T.Count);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Softmax(float* row, float toExponent, float* pairs)
    {
        // The padding gets no weight.
        var half = keys / 2;
        new Span<float>(row + tokens, keys - tokens).Fill(float.MinValue);
        var largest = T.Repeat(float.MinValue);
        for (var at = row; at < row + half; at += T.Count)
            largest = T.Max(largest, T.Max(T.Load(at), T.Load(at + half)));

        var factor = T.Repeat(MathF.Max(toExponent, RoundedLayer.Tiny));
        var shift = T.Repeat(largest.Greatest());
        var sum = T.Repeat(0);
        for (var at = row; at < row + (2 * half); at += T.Count)
        {
            var power = LaneMath<T>.Exp2((T.Load(at) - shift) * factor);
            sum += power;
            power.Store(at);
        }

        var inverse = T.Repeat(Levels / sum.Sum());
        for (nint at = 0; at < half; at += T.Count)
            LaneMath<T>.Pair(T.Load(row + (2 * at)), T.Load(row + (2 * at) + T.Count), inverse).Store(pairs + at);
    }

    /// <summary>The padding of a head is 0, and the next head overwrites it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Write(int rows, float step, float* target, int stride)
    {
        var width = channels;
        for (var source = mixed; source < mixed + (rows * width); source += width, target += stride)
        {
            for (nint at = 0; at < width; at += T.Count)
                (T.Load(source + at) * T.Repeat(step)).Store(target + at);
        }
    }
}
