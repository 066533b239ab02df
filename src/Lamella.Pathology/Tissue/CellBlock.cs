using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>The colours of some cells of an overview, with each channel apart so that vectors can judge them.</summary>
/// <param name="capacity">The most cells. A vector may be loaded at any of them.</param>
internal sealed class CellBlock(int capacity)
{
    public int Count { get; private set; }

    /// <summary>Gets the number of each cell in the overview.</summary>
    public int[] Cells { get; } = new int[capacity];

    public float[] Red { get; } = new float[capacity + Vector<float>.Count];

    public float[] Green { get; } = new float[capacity + Vector<float>.Count];

    public float[] Blue { get; } = new float[capacity + Vector<float>.Count];

    /// <summary>Gets whether a pixel counts: it is not inked or excluded, and was scanned.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool IsJudged(PixelKind kind) => kind is PixelKind.Usable or PixelKind.White;

    public void Clear() => Count = 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(int cell, float red, float green, float blue)
    {
        var at = Count++;
        Cells[at] = cell;
        Red[at] = red;
        Green[at] = green;
        Blue[at] = blue;
    }

    /// <summary>Adds those of some neighbouring pixels that count, each as a cell.</summary>
    /// <param name="rgb">The whole overview.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddPixels(int first, int count, byte[] rgb, PixelKind[] kinds)
    {
        // No byte of the source.
        const byte N = 255;
        var end = first + count;
        var pixel = first;
        for (; pixel + 4 <= end && (3 * pixel) + 16 <= rgb.Length; pixel += 4)
        {
            if (kinds.AsSpan(pixel, 4) is not [PixelKind.Usable, PixelKind.Usable, PixelKind.Usable, PixelKind.Usable])
                break;

            var bytes = Vector128.Create(rgb, 3 * pixel);
            var four = Vector128.Shuffle(bytes, Vector128.Create(0, 1, 2, N, 3, 4, 5, N, 6, 7, 8, N, 9, 10, 11, N)).AsInt32();
            var lowByte = Vector128.Create(0xFF);
            var at = Count;
            (Vector128.Create(pixel) + Vector128<int>.Indices).CopyTo(Cells, at);
            Vector128.ConvertToSingle(four & lowByte).CopyTo(Red, at);
            Vector128.ConvertToSingle((four >> 8) & lowByte).CopyTo(Green, at);
            Vector128.ConvertToSingle(four >> 16).CopyTo(Blue, at);
            Count = at + 4;
        }

        for (; pixel < end; pixel++)
        {
            if (IsJudged(kinds[pixel]))
                Add(pixel, rgb[3 * pixel], rgb[(3 * pixel) + 1], rgb[(3 * pixel) + 2]);
        }
    }
}
