namespace Lamella.Worker;

/// <summary>The result of <see cref="EvaluationDrafter"/>.</summary>
/// <param name="File">The full path of the protocol.</param>
/// <param name="ModelFolder">The folder of the model's files.</param>
/// <param name="IsSimulated">Whether the model's passport comes from a simulation, so that no federation signed it.</param>
/// <param name="Warning">The warning of hospitals that trained the model; empty without any.</param>
internal sealed record EvaluationDraftResult(string File, string ModelFolder, StudyProtocol Study, bool IsSimulated, string Warning);
