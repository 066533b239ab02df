namespace Lamella.Pathology;

/// <summary>How an encoder computes. A contract only says how close to float32 that must come (<see cref="EncoderPrecision"/>).</summary>
internal enum Arithmetic
{
    Float32,

    /// <summary>Products of whole numbers, on processors.</summary>
    EightBits,

    /// <summary>Half precision, on GPUs.</summary>
    Float16,

    /// <summary>Half precision with the range of float32 and fewer digits, for encoders whose values overflow.</summary>
    BFloat16,
}

internal static class ArithmeticWords
{
    extension(Arithmetic arithmetic)
    {
        /// <summary>Gets its word in messages and bags, which never changes.</summary>
        public string Word => arithmetic switch
        {
            Arithmetic.EightBits => "8 bits",
            Arithmetic.Float16 => "float16",
            Arithmetic.BFloat16 => "bfloat16",
            _ => "float32",
        };
    }
}
