namespace Lamella.Federation;

/// <summary>Declares the parameters of the layers that blocks are made of.</summary>
internal static class LayerParameters
{
    public static ImmutableArray<ParameterSpec> OfLinear(string name, int inputs, int outputs) =>
        [Uniform($"{name}.weight", [outputs, inputs], inputs), Uniform($"{name}.bias", [outputs], inputs)];

    public static ImmutableArray<ParameterSpec> OfNorm(string name, int width) =>
        [new($"{name}.weight", [width], InitLaw.Ones, 0), new($"{name}.bias", [width], InitLaw.Zeros, 0)];

    public static ImmutableArray<ParameterSpec> OfDepthwise(string name, int width, int side) =>
        [Uniform($"{name}.weight", [width, 1, side, side], side * side), Uniform($"{name}.bias", [width], side * side)];

    /// <summary>Declares a parameter that starts within 1 / sqrt(fanIn) of 0.</summary>
    public static ParameterSpec Uniform(string name, ImmutableArray<int> shape, int fanIn) =>
        new(name, shape, InitLaw.Uniform, 1.0 / Math.Sqrt(fanIn));
}
