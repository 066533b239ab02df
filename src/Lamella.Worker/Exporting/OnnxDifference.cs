namespace Lamella.Worker;

/// <summary>The largest differences between a model's ONNX file and the trainer.</summary>
/// <param name="Output">Difference of raw outputs, relative to those above 1.</param>
/// <param name="Probability">Difference of probabilities; 0 for tasks without classes.</param>
internal sealed record OnnxDifference(double Output, double Probability);
