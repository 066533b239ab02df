using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Pathology;

/// <summary>The vectors that every processor has.</summary>
internal readonly unsafe struct Lanes128(Vector128<float> value) : ILanes<Lanes128>
{
    private readonly Vector128<float> value = value;

    public static int Count => Vector128<float>.Count;

    public static Lanes128 operator +(Lanes128 a, Lanes128 b) => new(a.value + b.value);

    public static Lanes128 operator -(Lanes128 a, Lanes128 b) => new(a.value - b.value);

    public static Lanes128 operator *(Lanes128 a, Lanes128 b) => new(a.value * b.value);

    public static Lanes128 operator /(Lanes128 a, Lanes128 b) => new(a.value / b.value);

    public static Lanes128 operator <<(Lanes128 a, int bits) => new((a.value.AsInt32() << bits).AsSingle());

    public static Lanes128 operator &(Lanes128 a, Lanes128 b) => new(a.value & b.value);

    public static Lanes128 Repeat(float value) => new(Vector128.Create(value));

    public static Lanes128 Load(float* source) => new(Vector128.Load(source));

    public static Lanes128 MultiplyAdd(Lanes128 a, Lanes128 b, Lanes128 c) => new(Vector128.MultiplyAddEstimate(a.value, b.value, c.value));

    public static Lanes128 Min(Lanes128 a, Lanes128 b) => new(Vector128.MinNative(a.value, b.value));

    public static Lanes128 Max(Lanes128 a, Lanes128 b) => new(Vector128.MaxNative(a.value, b.value));

    public static Lanes128 AddIntegers(Lanes128 a, Lanes128 b) => new((a.value.AsInt32() + b.value.AsInt32()).AsSingle());

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Lanes128 MultiplyPairs(Lanes128 a, Lanes128 b)
    {
        if (Sse2.IsSupported)
            return new(Sse2.MultiplyAddAdjacent(a.value.AsInt16(), b.value.AsInt16()).AsSingle());

        var lower = (a.value.AsInt32() << 16 >> 16) * (b.value.AsInt32() << 16 >> 16);
        var upper = (a.value.AsInt32() >> 16) * (b.value.AsInt32() >> 16);
        return new((lower + upper).AsSingle());
    }

    public float Sum() => Vector128.Sum(value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float Greatest()
    {
        var ofHalves = Vector128.MaxNative(value, Vector128.Shuffle(value, Vector128.Create(2, 3, 0, 1)));
        return float.MaxNative(ofHalves[0], ofHalves[1]);
    }

    public Lanes128 ToFloats() => new(Vector128.ConvertToSingle(value.AsInt32()));

    public void Store(float* target) => value.Store(target);
}
