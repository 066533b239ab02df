using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using PureHDF;
using PureHDF.Filters;
using PureHDF.VOL.Native;

namespace Lamella.Pathology;

/// <summary>
/// Decompresses the LZF chunks that h5py writes. A byte below 32 announces that many plain bytes, plus one. Any other has the length of
/// an earlier run in its upper three bits (7: add the next byte), and the upper bits of the distance to it in the lower five.
/// </summary>
internal sealed class LzfFilter : IH5Filter
{
    // Three bytes yield at most 264.
    private const int MaxRatio = 88;
    private const ushort Id = 32000;

    /// <summary>The parameters of a dataset's shuffle, by those of its LZF.</summary>
    private static readonly ConditionalWeakTable<uint[], uint[]> Shuffled = [];

    private static readonly Lazy<bool> Registration = new(() =>
    {
        H5Filter.Register(new LzfFilter());
        return true;
    });

    public ushort FilterId => Id;

    public string Name => "lzf";

    /// <summary>Makes the filter known to the HDF5 library, once.</summary>
    public static void Register() => _ = Registration.Value;

    /// <summary>Notes whether a dataset's bytes were shuffled before LZF. The library does not expose its filters.</summary>
    public static void Prepare(NativeDataset dataset)
    {
        if (dataset.Layout.Class is not H5DataLayoutClass.Chunked || Member(dataset, "InternalFilterPipeline") is not { } pipeline)
            return;
        var filters = ((IEnumerable)Member(pipeline, "FilterDescriptions")!).Cast<object>()
            .Select(filter => (Convert.ToInt32(Member(filter, "Identifier")), (uint[])Member(filter, "ClientData")!)).ToList();
        if (filters is [(ShuffleFilter.Id, var shuffle), (Id, var lzf), ..])
            Shuffled.AddOrUpdate(lzf, shuffle);

        static object? Member(object of, string name) =>
            of.GetType().GetProperty(name, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)!.GetValue(of);
    }

    /// <exception cref="InvalidDataException">The chunk is damaged.</exception>
    public Memory<byte> Filter(FilterInfo info)
    {
        if (info.Buffer.Length != info.ChunkSize)
            return Decompress(info.Buffer.Span, info.ChunkSize);

        // A chunk that LZF cannot shrink is stored plain, with a mark to skip LZF. The library skips the filter before it instead.
        // It also uses its buffer again for the next chunk.
        return Shuffled.TryGetValue(info.Parameters, out var shuffle)
            ? new ShuffleFilter().Filter(info with { Parameters = shuffle }) : info.Buffer.ToArray();
    }

    public uint[] GetParameters(uint[] chunkDimensions, uint typeSize, Dictionary<string, object>? options) =>
        throw new NotSupportedException("Lamella writes no LZF.");

    private static byte[] Decompress(Span<byte> packed, int size)
    {
        if (size > (long)packed.Length * MaxRatio)
            throw Damaged();
        var plain = new byte[size];
        var written = 0;
        while (!packed.IsEmpty)
        {
            int control = Take(ref packed, 1)[0], length = control >> 5;
            if (length == 0)
            {
                written += Take(ref packed, control + 1).TryCopyTo(plain.AsSpan(written)) ? control + 1 : throw Damaged();
                continue;
            }

            length += 2 + (length == 7 ? Take(ref packed, 1)[0] : 0);
            var distance = ((control & 31) << 8) + Take(ref packed, 1)[0] + 1;
            if (distance > written || length > plain.Length - written)
                throw Damaged();

            // A run may overlap its own copy.
            for (var end = written + length; written < end; written++)
                plain[written] = plain[written - distance];
        }

        return written == plain.Length ? plain : throw Damaged();
    }

    private static Span<byte> Take(ref Span<byte> packed, int count)
    {
        var taken = count <= packed.Length ? packed[..count] : throw Damaged();
        packed = packed[count..];
        return taken;
    }

    private static InvalidDataException Damaged() => new("An LZF chunk is damaged.");
}
