using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// A plane of densities as whole numbers of 1/1,024, whose sums do not depend on the order of addition. Rows are padded with zeros to whole
/// vectors, and one extra vector follows the last row, so that vector loads never read past the end.
/// </summary>
internal sealed class FixedPlane
{
    /// <summary>A density of 1.</summary>
    public const int One = 1024;

    /// <summary>Numbers of one vector.</summary>
    public const int Lanes = 16;

    public FixedPlane(int side)
    {
        Side = side;
        Stride = (side + Lanes - 1) / Lanes * Lanes;
        Values = new short[(side * Stride) + (2 * Lanes)];
    }

    /// <summary>Pixels per row, and rows.</summary>
    public int Side { get; }

    /// <summary>Numbers from one row to the next.</summary>
    public int Stride { get; }

    /// <summary>Row after row with their padding, then the spare vectors. Every magnitude is below 8 * 1,024.</summary>
    public short[] Values { get; }

    /// <summary>All rows with their padding.</summary>
    public ReadOnlySpan<short> Padded => Values.AsSpan(0, Side * Stride);

    /// <summary>Row <paramref name="y"/> without padding.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Span<short> Row(int y) => Values.AsSpan(y * Stride, Side);
}
