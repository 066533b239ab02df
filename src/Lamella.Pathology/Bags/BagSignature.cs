using System.Collections.Concurrent;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// Recognises a bag by its features, whatever the file's name and format, the order of its tiles, and whether it has float32 or float16.
/// Every seed and model of a study asks again, so the answer is kept until the file changes.
/// </summary>
internal sealed class BagSignature
{
    /// <summary>Bags with fewer different values, such as a few scores, can be equal by chance.</summary>
    private const int MinDifferentValues = 6;

    /// <summary>2^64 divided by the golden ratio: an odd multiplier that spreads each bit over the higher ones.</summary>
    private const ulong Multiplier = 0x9E3779B97F4A7C15;

    private static readonly ConcurrentDictionary<string, BagSignature> Known = new(StringComparer.Ordinal);

    private readonly FileStatus? status;
    private readonly BagReadOptions reading;

    private BagSignature(string file, FileStatus? status, BagReadOptions reading)
    {
        this.status = status;
        this.reading = reading;
        try
        {
            Header = BagFile.ReadHeader(file, reading);
        }
        catch (LamellaException fault)
        {
            HeaderFault = fault;
        }
    }

    /// <summary>Gets the number of tiles, for which only the header is read; 0 if the bag is unreadable.</summary>
    public int Tiles => Header?.Count ?? 0;

    /// <summary>Gets the bag's header; null if the bag is unreadable.</summary>
    public BagHeader? Header { get; }

    /// <summary>Gets why the header is unreadable; null if it was read.</summary>
    public LamellaException? HeaderFault { get; }

    /// <summary>Gets the hash of the features; null if the bag is unreadable, or too plain to be recognised.</summary>
    public string? Hash => Profile?.Hash;

    /// <summary>Gets what one reading of all its values shows; null if the header is unreadable.</summary>
    public BagProfile? Profile => field ??= Header is null ? null : BagProfile.Read(Header, reading);

    public static BagSignature Of(string file, BagReadOptions reading)
    {
        var status = FileStatus.Of(file);
        if (Known.TryGetValue(file, out var known) && known.status == status && known.reading == reading)
            return known;
        return Known[file] = new BagSignature(file, status, reading);
    }

    /// <returns>Null for features that are too plain to be recognised.</returns>
    public static string? ComputeHash(ReadOnlySpan<float> exact, int dimension)
    {
        using var features = new Scratch<Half>(exact.Length);
        TensorPrimitives.ConvertToHalf(exact, features.Span);
        var values = new HashSet<Half>();
        for (var i = 0; i < features.Span.Length && values.Count < MinDifferentValues; i++)
            values.Add(features.Span[i]);
        return values.Count < MinDifferentValues ? null : $"{HashTiles(features.Span, dimension):x16}";
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static ulong HashTiles(ReadOnlySpan<Half> tiles, int dimension)
    {
        // A tile is hashed in words of four values, of which the last may be padded with zeros.
        var firstWords = new ulong[(dimension + 3) / 4];
        var secondWords = new ulong[firstWords.Length];
        var sum = 0UL;

        // Each step waits for the one before, so two tiles take as long as one.
        while (!tiles.IsEmpty)
        {
            var pair = tiles[..Math.Min(2 * dimension, tiles.Length)];
            pair[..dimension].CopyTo(MemoryMarshal.Cast<ulong, Half>(firstWords.AsSpan()));
            pair[dimension..].CopyTo(MemoryMarshal.Cast<ulong, Half>(secondWords.AsSpan()));
            var first = Multiplier;
            var second = Multiplier;
            for (var i = 0; i < firstWords.Length; i++)
            {
                first = Mix(first ^ firstWords[i]);
                second = Mix(second ^ secondWords[i]);
            }

            // A sum does not depend on the order of the tiles.
            sum = unchecked(sum + first);
            if (pair.Length > dimension)
                sum = unchecked(sum + second);
            tiles = tiles[pair.Length..];
        }

        return sum;
    }

    /// <summary>Folds a product of 128 bits. BigMul returns its low half through memory, so multiplying again is faster.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Mix(ulong value) => Math.BigMul(value, Multiplier, out _) ^ unchecked(value * Multiplier);
}
