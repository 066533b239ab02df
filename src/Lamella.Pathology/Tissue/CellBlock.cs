using System.Numerics;
using System.Runtime.CompilerServices;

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
}
