namespace Lamella.Pathology;

/// <summary>The arithmetic of an encoder's linear layers.</summary>
public enum EncoderPrecision
{
    /// <summary>As the encoder was added.</summary>
    Float32,

    /// <summary>Whole numbers of 8 bits: faster on most processors, with slightly different features.</summary>
    Int8,
}
