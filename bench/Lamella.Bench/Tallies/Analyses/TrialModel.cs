using System.Numerics.Tensors;

namespace Lamella.Bench;

/// <summary>
/// A quick learner for thousands of trials: least squares by a few steps of gradient descent, linear or with one hidden layer. In a
/// survival task it learns each patient's event minus the one that her time lets expect.
/// </summary>
internal sealed class TrialModel
{
    private readonly float[][] weights;
    private readonly float[]? outer;

    public TrialModel(IReadOnlyList<TrialPatient> patients, int hidden, bool isSurvival)
    {
        double Exposure(TrialPatient p) => isSurvival ? p.Time : 1;
        var (rate, width) = (patients.Count(p => p.IsEvent) / patients.Sum(Exposure), patients[0].Inputs.Length);
        float[] targets = [.. patients.Select(p => (float)((p.IsEvent ? 1 : 0) - (rate * Exposure(p))))];
        var random = new Random(1);
        float[] Start(int length, float size) => [.. Enumerable.Range(0, length).Select(_ => size * (random.NextSingle() - 0.5f))];
        weights = [.. Enumerable.Range(0, Math.Max(1, hidden)).Select(_ => Start(width, hidden == 0 ? 0 : 1 / MathF.Sqrt(width)))];
        outer = hidden == 0 ? null : Start(hidden, 1);
        for (var step = 0; step < (hidden == 0 ? 5 : 25); step++)
            Descend(patients, targets, (hidden == 0 ? 1f / Math.Max(5, width / 10) : 0.5f) / patients.Count);
    }

    /// <summary>Gets about the logarithm of the odds or of the hazard.</summary>
    public float Predict(float[] inputs) => 4 * Join(Activate(inputs));

    private float[] Activate(float[] inputs) =>
        Array.ConvertAll(weights, unit => TensorPrimitives.Dot(unit, inputs) is var sum && outer is null ? sum : MathF.Tanh(sum));

    private float Join(float[] units) => outer is null ? units[0] : TensorPrimitives.Dot(units, outer);

    private void Descend(IReadOnlyList<TrialPatient> patients, float[] targets, float rate)
    {
        var found = patients.Select(p => Activate(p.Inputs)).ToList();
        var errors = found.Select((units, i) => rate * (targets[i] - Join(units))).ToList();
        foreach (var (patient, units, error) in patients.Zip(found, errors))
        {
            for (var u = 0; u < units.Length; u++)
            {
                TensorPrimitives.MultiplyAdd(patient.Inputs, error * (outer?[u] * (1 - (units[u] * units[u])) ?? 1), weights[u],
                    weights[u]);
                outer?[u] += error * units[u];
            }
        }
    }
}
