using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Learning;

/// <summary>
/// Computes the gradient of a linear head over all patients of a hospital at once, in double precision, so that a fit can be finished. In
/// survival studies every hospital has a baseline hazard of its own.
/// </summary>
public sealed class RegressionGradient
{
    private readonly ITaskLoss loss;
    private readonly Outcome[] outcomes;
    private readonly float[] rows;
    private readonly int width, outputs;

    /// <summary>The rows as [groups of patients, columns, lanes].</summary>
    private readonly float[] interleaved;

    /// <summary>Prepares the patients' values.</summary>
    /// <param name="classWeights">Loss weight per class; empty: 1 each.</param>
    public RegressionGradient(ModelShape shape, TaskSpec task, ImmutableArray<double> classWeights, IReadOnlyList<Example> patients)
    {
        (width, outputs, loss) = (shape.Blocks[0].In.Width, shape.Outputs, TaskLosses.Create(task, classWeights));
        outcomes = [.. patients.Select(p => p.Outcome)];
        rows = ExampleTensors.VectorsOf(patients, shape);
        interleaved = new float[(patients.Count + Lanes - 1) / Lanes * Lanes * width];
        for (var patient = 0; patient < patients.Count; patient++)
        {
            var (group, lane) = Math.DivRem(patient, Lanes);
            for (var c = 0; c < width; c++)
                interleaved[(((group * width) + c) * Lanes) + lane] = rows[(patient * width) + c];
        }
    }

    private static int Lanes => Vector<float>.Count;

    /// <summary>Computes the mean loss per patient and its gradient, in the order of the model's parameters.</summary>
    /// <param name="ridge">Weight of half the squared weights, per patient; biases are free.</param>
    /// <param name="towards">Weights from which the penalty counts; empty: from 0.</param>
    public (double Loss, double[] Gradient) At(ReadOnlySpan<float> weights, double ridge, ReadOnlySpan<float> towards = default)
    {
        var (patients, bias) = (outcomes.Length, outputs * width);
        var scores = new float[patients * outputs];
        for (var output = 0; output < outputs; output++)
            Score(weights.Slice(output * width, width), weights[bias + output], scores, output);

        var slopes = new float[scores.Length];
        var mean = loss.Evaluate(scores, outcomes, patients, slopes);
        var gradient = new double[weights.Length];
        for (var patient = 0; patient < patients; patient++)
        {
            var row = rows.AsSpan(patient * width, width);
            for (var output = 0; output < outputs; output++)
            {
                double slope = slopes[(patient * outputs) + output];
                gradient[bias + output] += slope;
                AddMultiple(slope, row, gradient.AsSpan(output * width, width));
            }
        }

        for (var i = 0; i < bias; i++)
        {
            var distance = towards.IsEmpty ? weights[i] : weights[i] - towards[i];
            gradient[i] += ridge * distance;
            mean += ridge / 2 * distance * distance;
        }

        return (mean, gradient);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddMultiple(double factor, ReadOnlySpan<float> row, Span<double> sum)
    {
        var values = MemoryMarshal.Cast<float, Vector<float>>(row);
        var sums = MemoryMarshal.Cast<double, Vector<double>>(sum);
        for (var i = 0; i < values.Length; i++)
        {
            sums[2 * i] += factor * Vector.WidenLower(values[i]);
            sums[(2 * i) + 1] += factor * Vector.WidenUpper(values[i]);
        }

        for (var c = values.Length * Vector<float>.Count; c < row.Length; c++)
            sum[c] += factor * row[c];
    }

    /// <summary>Computes one output for all patients. Each patient has a lane, so each sum runs in the order of the columns.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Score(ReadOnlySpan<float> weights, double bias, float[] scores, int output)
    {
        for (var first = 0; first < outcomes.Length; first += Lanes)
        {
            var group = MemoryMarshal.Cast<float, Vector<float>>(interleaved.AsSpan(first * width, Lanes * width));
            var (low, high) = (new Vector<double>(bias), new Vector<double>(bias));
            for (var c = 0; c < weights.Length; c++)
            {
                var weight = new Vector<double>(weights[c]);
                (low, high) = (low + (weight * Vector.WidenLower(group[c])), high + (weight * Vector.WidenUpper(group[c])));
            }

            var sums = Vector.Narrow(low, high);
            for (var lane = 0; lane < Math.Min(Lanes, outcomes.Length - first); lane++)
                scores[((first + lane) * outputs) + output] = sums[lane];
        }
    }
}
