using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Learning;

/// <summary>
/// Computes the gradient of a linear head over all patients of a hospital at once, in double precision, so that a fit can be finished. In
/// survival studies every hospital has a baseline hazard of its own.
/// </summary>
internal sealed class RegressionGradient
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
        interleaved = Interleave();
    }

    internal int PatientCount => outcomes.Length;

    private static int Lanes => Vector<float>.Count;

    /// <summary>Computes the mean loss per patient and its gradient, in the order of the model's parameters.</summary>
    /// <param name="ridge">Weight of half the squared weights, per patient; biases are free.</param>
    /// <param name="towards">Weights from which the penalty counts; empty: from 0.</param>
    public (double Loss, double[] Gradient) At(ReadOnlySpan<float> weights, double ridge, ReadOnlySpan<float> towards = default)
    {
        var (patients, bias) = (outcomes.Length, outputs * width);
        var slopes = new float[patients * outputs];
        var mean = loss.Evaluate(Score(weights), outcomes, patients, slopes);
        var gradient = Sum(Array.ConvertAll(slopes, slope => (double)slope));
        for (var i = 0; i < bias; i++)
        {
            var distance = towards.IsEmpty ? weights[i] : weights[i] - towards[i];
            gradient[i] += ridge * distance;
            mean += ridge / 2 * distance * distance;
        }

        return (mean, gradient);
    }

    /// <summary>Computes the gradient of the sum of the patients' weighted losses, without a penalty.</summary>
    /// <param name="patientWeights">The weight of each patient; 0 leaves the patient out.</param>
    public double[] SumWeighted(ReadOnlySpan<float> weights, double[] patientWeights) => SumWeightedAt(Score(weights), patientWeights);

    /// <summary>Computes the same from the raw outputs of all patients.</summary>
    public double[] SumWeightedAt(float[] scores, double[] patientWeights) => Sum(loss.IsSeparable
        ? [.. GetSlopesAt(scores).Select((slope, i) => slope * patientWeights[i / outputs])]
        : SurvivalSlopes.OfWeightedCox(scores, outcomes, patientWeights));

    /// <summary>Computes the sum of some patients' weighted losses; Cox's loss counts each of them once.</summary>
    /// <param name="scores">The raw outputs of all patients.</param>
    /// <param name="patientWeights">The weight of each patient; 0 leaves the patient out.</param>
    public double SumLosses(float[] scores, double[] patientWeights)
    {
        int[] rows = [.. Enumerable.Range(0, outcomes.Length).Where(patient => patientWeights[patient] != 0)];
        var slopes = new float[scores.Length];
        return loss.IsSeparable
            ? rows.Sum(p =>
            patientWeights[p] * loss.Evaluate(scores.AsSpan(p * outputs, outputs), outcomes.AsSpan(p, 1), 1, slopes.AsSpan(0, outputs)))
            : loss.Evaluate([.. rows.Select(p => scores[p])], [.. rows.Select(p => outcomes[p])], 1, slopes.AsSpan(0, rows.Length));
    }

    /// <summary>Gets what the model reads of a patient.</summary>
    public ReadOnlyMemory<float> GetRow(int patient) => rows.AsMemory(patient * width, width);

    /// <summary>Computes the raw outputs [patients, outputs].</summary>
    public float[] Score(ReadOnlySpan<float> weights)
    {
        var scores = new float[outcomes.Length * outputs];
        for (var output = 0; output < outputs; output++)
            Score(weights.Slice(output * width, width), weights[(outputs * width) + output], scores, output);
        return scores;
    }

    /// <summary>Gets the derivative of the summed loss by each output of each patient.</summary>
    public double[] GetSlopes(ReadOnlySpan<float> weights) => GetSlopesAt(Score(weights));

    private float[] Interleave()
    {
        var values = new float[(PatientCount + Lanes - 1) / Lanes * Lanes * width];
        for (var patient = 0; patient < PatientCount; patient++)
        {
            var (group, lane) = Math.DivRem(patient, Lanes);
            for (var c = 0; c < width; c++)
                values[(((group * width) + c) * Lanes) + lane] = rows[(patient * width) + c];
        }

        return values;
    }

    private double[] GetSlopesAt(float[] scores)
    {
        var slopes = new float[outcomes.Length * outputs];
        loss.Evaluate(scores, outcomes, 1, slopes);
        return Array.ConvertAll(slopes, slope => (double)slope);
    }

    /// <summary>Gets the gradient that follows from the slopes of all patients' outputs.</summary>
    private double[] Sum(double[] slopes)
    {
        var gradient = new double[outputs * (width + 1)];
        for (var i = 0; i < slopes.Length; i++)
        {
            var (patient, output) = Math.DivRem(i, outputs);
            gradient[(outputs * width) + output] += slopes[i];
            if (slopes[i] != 0)
                AddMultiple(slopes[i], rows.AsSpan(patient * width, width), gradient.AsSpan(output * width, width));
        }

        return gradient;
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
