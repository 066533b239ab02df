namespace Lamella.Pathology;

/// <summary>The arithmetic of an encoder's linear layers.</summary>
internal enum EncoderPrecision
{
    /// <summary>As the encoder was added.</summary>
    Float32,

    /// <summary>Whole numbers of 8 bits, with slightly different features. On some processors it is slower than float32.</summary>
    Int8,

    /// <summary>Whole numbers of 8 bits, with weights small enough for a processor's fastest instructions.</summary>
    Fast8,
}
