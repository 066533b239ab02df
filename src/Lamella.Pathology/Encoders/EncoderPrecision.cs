namespace Lamella.Pathology;

/// <summary>How close to float32 the features of a contract must be. Each hospital chooses an <see cref="Arithmetic"/> for that.</summary>
internal enum EncoderPrecision
{
    /// <summary>The features of float32 itself.</summary>
    Float32,

    /// <summary>The same as <see cref="Fast8"/>. The word is part of stored contracts and bags.</summary>
    Int8,

    /// <summary>At least as close as 8 bits come. A processor uses these, and a GPU half precision.</summary>
    Fast8,
}
