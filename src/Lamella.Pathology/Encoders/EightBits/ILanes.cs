namespace Lamella.Pathology;

/// <summary>
/// A vector of 32-bit lanes, so that each step of an encoder is written once for all widths. A lane holds a float, unless a member says
/// that it reads or gives integers.
/// </summary>
internal unsafe interface ILanes<T>
    where T : struct, ILanes<T>
{
    static abstract int Count { get; }

    static abstract T operator +(T a, T b);

    static abstract T operator -(T a, T b);

    static abstract T operator *(T a, T b);

    static abstract T operator /(T a, T b);

    /// <summary>Shifts integers.</summary>
    static abstract T operator <<(T a, int bits);

    static abstract T operator &(T a, T b);

    static abstract T Repeat(float value);

    static abstract T Load(float* source);

    /// <summary>Gets a * b + c.</summary>
    static abstract T MultiplyAdd(T a, T b, T c);

    static abstract T Min(T a, T b);

    static abstract T Max(T a, T b);

    static abstract T AddIntegers(T a, T b);

    /// <summary>Reads each lane as two integers of 16 bits, and gives the sum of both products as an integer.</summary>
    static abstract T MultiplyPairs(T a, T b);

    /// <summary>Adds up the lanes.</summary>
    float Sum();

    /// <summary>Gets the greatest lane.</summary>
    float Greatest();

    T ToFloats();

    void Store(float* target);
}
