using System.Numerics;
using System.Runtime.CompilerServices;

namespace Lamella.Federation;

/// <summary>Arithmetic on vectors in double precision.</summary>
internal static class Vectors
{
    public static double[] Widen(ReadOnlySpan<float> values) => Array.ConvertAll(values.ToArray(), value => (double)value);

    /// <summary>Gets a vector with 1 at a place; zeros if there is no such place.</summary>
    public static double[] Indicate(int cells, double place) => [.. Enumerable.Range(0, cells).Select(cell => cell == place ? 1.0 : 0)];

    public static double GetLength(ReadOnlySpan<double> vector) => Math.Sqrt(Dot(vector, vector));

    /// <summary>Shortens a vector to a length of at most 1.</summary>
    public static double[] Clip(double[] vector) => Multiply(vector, 1 / Math.Max(1, GetLength(vector)));

    /// <summary>Gets the vector of length 1 in the same direction. Zero stays zero.</summary>
    public static double[] ToUnit(double[] vector) => Multiply(vector, 1 / Math.Max(1e-30, GetLength(vector)));

    public static double[] Add(double[] first, double[] second) => [.. first.Zip(second, (one, other) => one + other)];

    public static double[] Multiply(ReadOnlySpan<double> vector, double factor)
    {
        var product = new double[vector.Length];
        AddMultiple(factor, vector, product);
        return product;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double Dot(ReadOnlySpan<double> first, ReadOnlySpan<double> second)
    {
        var lanes = Vector<double>.Zero;
        var i = 0;
        for (; i <= first.Length - Vector<double>.Count; i += Vector<double>.Count)
            lanes += new Vector<double>(first[i..]) * new Vector<double>(second[i..]);
        var sum = Vector.Sum(lanes);
        for (; i < first.Length; i++)
            sum += first[i] * second[i];
        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddMultiple(double factor, ReadOnlySpan<double> vector, Span<double> sum)
    {
        var i = 0;
        for (; i <= vector.Length - Vector<double>.Count; i += Vector<double>.Count)
            (new Vector<double>(sum[i..]) + (factor * new Vector<double>(vector[i..]))).CopyTo(sum[i..]);
        for (; i < vector.Length; i++)
            sum[i] += factor * vector[i];
    }
}
