using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>The type of a tensor's values.</summary>
/// <param name="Name">PyTorch's name for it.</param>
/// <param name="Bytes">Size of a value.</param>
/// <param name="Convert">Converts stored values into floats.</param>
internal sealed record TensorType(string Name, int Bytes, bool IsFloat, Action<ReadOnlySpan<byte>, Span<float>> Convert)
{
    public const int BlockValues = 1 << 14;

    private static readonly TensorType[] All =
    [
        new("Float", 4, IsFloat: true, Widen<float>), new("Half", 2, IsFloat: true, Widen<Half>),
        new("Double", 8, IsFloat: true, Widen<double>), new("BFloat16", 2, IsFloat: true, Widen<BFloat16>),
        new("Long", 8, IsFloat: false, Widen<long>), new("Int", 4, IsFloat: false, Widen<int>),
        new("Short", 2, IsFloat: false, Widen<short>), new("Char", 1, IsFloat: false, Widen<sbyte>),
        new("Byte", 1, IsFloat: false, Widen<byte>), new("Bool", 1, IsFloat: false, Widen<byte>),
    ];

    /// <summary>Finds the type of a storage class, such as <c>FloatStorage</c>.</summary>
    /// <exception cref="InvalidDataException">It is unsupported.</exception>
    public static TensorType Of(string storage) => Array.Find(All, type => type.Name + "Storage" == storage)
        ?? throw new InvalidDataException($"it has a tensor of the unsupported type {PrintableText.Of(storage)}");

    /// <summary>Finds a floating-point type by its name in safetensors; null for any other.</summary>
    public static TensorType? OfSafetensors(string type) =>
        Array.IndexOf(["F32", "F16", "F64", "BF16"], type) is >= 0 and var index ? All[index] : null;

    /// <summary>Reads consecutive values as floats.</summary>
    public void Read(Stream stream, Span<float> into)
    {
        var block = new byte[Math.Min(into.Length, BlockValues) * Bytes];
        while (!into.IsEmpty)
        {
            var count = Math.Min(into.Length, BlockValues);
            stream.ReadExactly(block, 0, count * Bytes);
            Convert(block.AsSpan(0, count * Bytes), into[..count]);
            into = into[count..];
        }
    }

    private static void Widen<T>(ReadOnlySpan<byte> stored, Span<float> into) where T : unmanaged, INumberBase<T> =>
        TensorPrimitives.ConvertTruncating(MemoryMarshal.Cast<byte, T>(stored), into);
}
