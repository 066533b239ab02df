namespace Lamella.Learning;

/// <summary>A parameter's values and gradient, in the memory of <see cref="ParameterTensors"/>.</summary>
internal sealed record DirectParameter(Matrix Value, Matrix Gradient);
