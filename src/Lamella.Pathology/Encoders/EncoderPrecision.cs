namespace Lamella.Pathology;

/// <summary>The arithmetic of an encoder's linear layers.</summary>
internal enum EncoderPrecision
{
    /// <summary>As the encoder was added.</summary>
    Float32,

    /// <summary>The arithmetic of <see cref="Fast8"/>. The word is part of stored contracts and bags.</summary>
    Int8,

    /// <summary>Whole numbers of 8 bits, with slightly different features.</summary>
    Fast8,
}
