namespace Lamella.Learning;

/// <summary>The progress after a training step.</summary>
/// <param name="Done">Finished steps of this job.</param>
/// <param name="Steps">Steps of this job.</param>
/// <param name="Loss">Loss of the step's batch before the step.</param>
internal readonly record struct StepProgress(int Done, int Steps, double Loss);
