namespace Lamella.Pathology;

/// <summary>The properties of a file that <see cref="OnnxGuard"/> accepted.</summary>
/// <param name="Opset">Version of the standard operators.</param>
/// <param name="WeightFiles">The names of the files beside the model that contain weights.</param>
internal sealed record OnnxFacts(int Opset, IReadOnlyList<string> WeightFiles);
