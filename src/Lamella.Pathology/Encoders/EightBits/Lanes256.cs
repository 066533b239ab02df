using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Pathology;

/// <summary>The vectors of AVX2.</summary>
internal readonly unsafe struct Lanes256(Vector256<float> value) : ILanes<Lanes256>
{
    private readonly Vector256<float> value = value;

    public static int Count => Vector256<float>.Count;

    public static Lanes256 operator +(Lanes256 a, Lanes256 b) => new(a.value + b.value);

    public static Lanes256 operator -(Lanes256 a, Lanes256 b) => new(a.value - b.value);

    public static Lanes256 operator *(Lanes256 a, Lanes256 b) => new(a.value * b.value);

    public static Lanes256 operator /(Lanes256 a, Lanes256 b) => new(a.value / b.value);

    public static Lanes256 operator <<(Lanes256 a, int bits) => new((a.value.AsInt32() << bits).AsSingle());

    public static Lanes256 operator &(Lanes256 a, Lanes256 b) => new(a.value & b.value);

    public static Lanes256 Repeat(float value) => new(Vector256.Create(value));

    public static Lanes256 Load(float* source) => new(Vector256.Load(source));

    public static Lanes256 MultiplyAdd(Lanes256 a, Lanes256 b, Lanes256 c) => new(Vector256.MultiplyAddEstimate(a.value, b.value, c.value));

    public static Lanes256 Min(Lanes256 a, Lanes256 b) => new(Vector256.MinNative(a.value, b.value));

    public static Lanes256 Max(Lanes256 a, Lanes256 b) => new(Vector256.MaxNative(a.value, b.value));

    public static Lanes256 AddIntegers(Lanes256 a, Lanes256 b) => new((a.value.AsInt32() + b.value.AsInt32()).AsSingle());

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Lanes256 MultiplyPairs(Lanes256 a, Lanes256 b)
    {
        if (Avx2.IsSupported)
            return new(Avx2.MultiplyAddAdjacent(a.value.AsInt16(), b.value.AsInt16()).AsSingle());

        var lower = (a.value.AsInt32() << 16 >> 16) * (b.value.AsInt32() << 16 >> 16);
        var upper = (a.value.AsInt32() >> 16) * (b.value.AsInt32() >> 16);
        return new((lower + upper).AsSingle());
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float Sum() => new Lanes128(value.GetLower() + value.GetUpper()).Sum();

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float Greatest() => new Lanes128(Vector128.MaxNative(value.GetLower(), value.GetUpper())).Greatest();

    public Lanes256 ToFloats() => new(Vector256.ConvertToSingle(value.AsInt32()));

    public void Store(float* target) => value.Store(target);
}
