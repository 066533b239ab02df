namespace Lamella.Worker;

/// <summary>Converts raw model outputs into scores.</summary>
internal static class OutputScores
{
    /// <summary>Converts outputs: to a probability (binary), by softmax (multiclass), or not at all (survival, regression).</summary>
    /// <param name="outputs">Raw outputs [n, task.Outputs], changed in place.</param>
    public static float[] Of(TaskSpec task, float[] outputs)
    {
        switch (task)
        {
            case BinaryTask:
                foreach (ref var value in outputs.AsSpan())
                    value = (float)(1.0 / (1.0 + Math.Exp(-value)));
                break;
            case MulticlassTask:
                for (var row = 0; row < outputs.Length; row += task.Outputs)
                    Softmax(outputs.AsSpan(row, task.Outputs));
                break;
        }

        return outputs;
    }

    private static void Softmax(Span<float> row)
    {
        var greatest = double.NegativeInfinity;
        foreach (var value in row)
            greatest = Math.Max(greatest, value);
        double sum = 0;
        foreach (var value in row)
            sum += Math.Exp(value - greatest);
        for (var i = 0; i < row.Length; i++)
            row[i] = (float)(Math.Exp(row[i] - greatest) / sum);
    }
}
