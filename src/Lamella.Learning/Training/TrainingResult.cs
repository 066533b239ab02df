namespace Lamella.Learning;

/// <summary>The result of a training job.</summary>
/// <param name="Weights">Weights after the last step [total count], manifest order.</param>
/// <param name="State">Optimiser state after the last step.</param>
/// <param name="MeanLoss">Mean of the steps' batch losses; 0 without steps.</param>
/// <param name="Steps">Steps taken.</param>
/// <param name="MeanGradient">Mean of the steps' gradients before their correction; empty unless the correction adds a gradient.</param>
internal sealed record TrainingResult(float[] Weights, OptimiserState State, double MeanLoss, int Steps, float[] MeanGradient)
{
    /// <summary>Gets the site's next control variate. Without a correction, no gradient was measured, and it stays as it is.</summary>
    public float[] GetNextControl(float[] control) => MeanGradient.Length == 0 ? control : MeanGradient;
}
