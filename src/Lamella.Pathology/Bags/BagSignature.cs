using System.Collections.Concurrent;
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
    private readonly Lazy<string?> hash;

    private BagSignature(string file, FileStatus? status, BagReadOptions reading)
    {
        this.status = status;
        this.reading = reading;
        var header = TryRead(() => BagFile.ReadHeader(file, reading));
        Header = header;
        hash = new(() => header is null ? null : TryRead(() => Compute(header, reading)), LazyThreadSafetyMode.PublicationOnly);
    }

    /// <summary>Gets the number of tiles, for which only the header is read; 0 if the bag is unreadable.</summary>
    public int Tiles => Header?.Count ?? 0;

    /// <summary>Gets the bag's header; null if the bag is unreadable.</summary>
    public BagHeader? Header { get; }

    /// <summary>Gets the hash of the features; null if the bag is unreadable, or too plain to be recognised.</summary>
    public string? Hash => hash.Value;

    public static BagSignature Of(string file, BagReadOptions reading)
    {
        var status = FileStatus.Of(file);
        if (Known.TryGetValue(file, out var known) && known.status == status && known.reading == reading)
            return known;
        return Known[file] = new BagSignature(file, status, reading);
    }

    private static string? Compute(BagHeader header, BagReadOptions reading)
    {
        using var features = new Scratch<Half>(header.Count * header.Dimension);
        BagFile.ReadHalves(header.Path, reading, features);
        var values = new HashSet<Half>();
        for (var i = 0; i < features.Span.Length && values.Count < MinDifferentValues; i++)
            values.Add(features.Span[i]);
        return values.Count < MinDifferentValues ? null : $"{HashTiles(features.Span, header.Dimension):x16}";
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static ulong HashTiles(ReadOnlySpan<Half> tiles, int dimension)
    {
        // A tile is hashed in words of four values, of which the last may be padded with zeros.
        var words = new ulong[(dimension + 3) / 4];
        var sum = 0UL;
        for (; !tiles.IsEmpty; tiles = tiles[dimension..])
        {
            tiles[..dimension].CopyTo(MemoryMarshal.Cast<ulong, Half>(words.AsSpan()));
            var state = Multiplier;
            foreach (var word in words)
            {
                // Multiplying again is faster than taking the low half from BigMul, which returns it through memory.
                var mixed = state ^ word;
                state = Math.BigMul(mixed, Multiplier, out _) ^ unchecked(mixed * Multiplier);
            }

            // A sum does not depend on the order of the tiles.
            sum = unchecked(sum + state);
        }

        return sum;
    }

    /// <summary>Gets null for a missing or invalid bag. The study reports that when it opens its bags.</summary>
    private static T? TryRead<T>(Func<T?> read) where T : class
    {
        try
        {
            return read();
        }
        catch (LamellaException)
        {
            return null;
        }
    }
}
