using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Pathology;

/// <summary>The vectors of AVX-512.</summary>
internal readonly unsafe struct Lanes512(Vector512<float> value) : ILanes<Lanes512>
{
    private readonly Vector512<float> value = value;

    public static int Count => Vector512<float>.Count;

    public static Lanes512 operator +(Lanes512 a, Lanes512 b) => new(a.value + b.value);

    public static Lanes512 operator -(Lanes512 a, Lanes512 b) => new(a.value - b.value);

    public static Lanes512 operator *(Lanes512 a, Lanes512 b) => new(a.value * b.value);

    public static Lanes512 operator /(Lanes512 a, Lanes512 b) => new(a.value / b.value);

    public static Lanes512 operator <<(Lanes512 a, int bits) => new((a.value.AsInt32() << bits).AsSingle());

    public static Lanes512 operator &(Lanes512 a, Lanes512 b) => new(a.value & b.value);

    public static Lanes512 Repeat(float value) => new(Vector512.Create(value));

    public static Lanes512 Load(float* source) => new(Vector512.Load(source));

    public static Lanes512 MultiplyAdd(Lanes512 a, Lanes512 b, Lanes512 c) => new(Vector512.MultiplyAddEstimate(a.value, b.value, c.value));

    public static Lanes512 Min(Lanes512 a, Lanes512 b) => new(Vector512.MinNative(a.value, b.value));

    public static Lanes512 Max(Lanes512 a, Lanes512 b) => new(Vector512.MaxNative(a.value, b.value));

    public static Lanes512 AddIntegers(Lanes512 a, Lanes512 b) => new((a.value.AsInt32() + b.value.AsInt32()).AsSingle());

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Lanes512 MultiplyPairs(Lanes512 a, Lanes512 b)
    {
        if (Avx512BW.IsSupported)
            return new(Avx512BW.MultiplyAddAdjacent(a.value.AsInt16(), b.value.AsInt16()).AsSingle());

        var lower = (a.value.AsInt32() << 16 >> 16) * (b.value.AsInt32() << 16 >> 16);
        var upper = (a.value.AsInt32() >> 16) * (b.value.AsInt32() >> 16);
        return new((lower + upper).AsSingle());
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float Sum() => new Lanes256(value.GetLower() + value.GetUpper()).Sum();

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float Greatest() => new Lanes256(Vector256.MaxNative(value.GetLower(), value.GetUpper())).Greatest();

    public Lanes512 ToFloats() => new(Vector512.ConvertToSingle(value.AsInt32()));

    public void Store(float* target) => value.Store(target);
}
