using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Lamella.Pathology;

/// <summary>Gives tiles to a graph that takes a plane of scaled numbers for each colour. Thread-safe.</summary>
internal sealed class PixelPlanes(PixelScale scale, int side)
{
    private readonly float[] red = scale.Table(0), green = scale.Table(1), blue = scale.Table(2);

    public int Side => side;

    public int TileBytes => side * side * 3;

    /// <summary>Runs a graph on tiles, and gets its first output.</summary>
    /// <param name="tiles">Tiles one after the other, row by row, RGB.</param>
    public unsafe IDisposableReadOnlyCollection<OrtValue> Run(InferenceSession session, ReadOnlySpan<byte> tiles)
    {
        var count = tiles.Length / TileBytes;
        using var planes = new Scratch<float>(tiles.Length);
        for (var tile = 0; tile < count; tile++)
            Scale(tiles.Slice(tile * TileBytes, TileBytes), planes.Span.Slice(tile * TileBytes, TileBytes));

        var type = session.InputMetadata[session.InputNames[0]].ElementDataType;
        var numbers = type == TensorElementType.Float16 ? ToHalves(planes.Span) : MemoryMarshal.AsBytes(planes.Span);
        fixed (byte* start = numbers)
        {
            long[] shape = [count, 3, side, side];
            using var input = OrtValue.CreateTensorValueWithData(OrtMemoryInfo.DefaultInstance, type, shape, (nint)start, numbers.Length);
            return OnnxSession.Run(session, input);
        }
    }

    private static Span<byte> ToHalves(ReadOnlySpan<float> numbers)
    {
        var halves = new Half[numbers.Length];
        TensorPrimitives.ConvertToHalf(numbers, halves);
        return MemoryMarshal.AsBytes(halves.AsSpan());
    }

    private void Scale(ReadOnlySpan<byte> rgb, Span<float> planes)
    {
        var area = side * side;
        for (var i = 0; i < area; i++)
        {
            planes[i] = red[rgb[3 * i]];
            planes[area + i] = green[rgb[(3 * i) + 1]];
            planes[(2 * area) + i] = blue[rgb[(3 * i) + 2]];
        }
    }
}
