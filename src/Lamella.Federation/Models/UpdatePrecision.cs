namespace Lamella.Federation;

/// <summary>The numbers in which sites send their updates.</summary>
internal enum UpdatePrecision
{
    Float32,

    /// <summary>The upper half of a float32. A site adds what rounding took away to its next update.</summary>
    Bfloat16,
}
