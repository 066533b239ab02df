using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>The patients' rows that the attack tries to recover. They are streamed, so memory does not grow with the cohort.</summary>
internal sealed class PatientRows
{
    /// <summary>Maximum error of a recovered value, in standard deviations of its column.</summary>
    private const double Tolerance = .01;

    private readonly IReadOnlyList<(string Patient, IBagSource Rows)> patients;
    private readonly long count;
    private readonly int width;
    private readonly double[] tolerance;

    public PatientRows(IReadOnlyList<(string Patient, IBagSource Rows)> patients)
    {
        (this.patients, count, width) = (patients, patients.Sum(p => (long)p.Rows.Count), patients[0].Rows.Dimension);
        var means = Average((row, term) => row.CopyTo(term));
        var variances = Average((row, term) =>
        {
            TensorPrimitives.Subtract(row, means, term);
            TensorPrimitives.Multiply(term, term, term);
        });

        // Ignore constant columns, which distinguish nobody, and allow for rounding in the others.
        tolerance = [.. variances.Select(variance => Math.Sqrt(variance)).Zip(means, (deviation, mean) =>
            deviation > 1e-6 * Math.Max(1, Math.Abs(mean)) ? Tolerance * deviation : double.PositiveInfinity)];
    }

    /// <summary>Adds the patients who have a row that matches a candidate.</summary>
    /// <param name="found">The patients for each shuffle. Shuffle s shifts column c by s * c rows, so the first changes nothing.</param>
    public void Match(IEnumerable<float[]> candidates, HashSet<string>[] found)
    {
        // Candidates are sorted by a column that varies, so that each row is compared with few of them.
        var key = Math.Max(0, Array.FindIndex(tolerance, double.IsFinite));
        float[][] sorted = [.. candidates.Where(row => row.Length == width).OrderBy(row => row[key])];
        if (sorted.Length == 0)
            return;

        // A ring contains a row and all later ones that its shuffles reach. The first rows follow the last.
        var size = (int)Math.Min(count, ((found.Length - 1) * (width - 1)) + 1);
        var ring = new (string Patient, float[] Row)[size];
        var (read, needed) = (0L, count + size - 1);
        foreach (var (patient, rows) in patients.Concat(patients).TakeWhile(_ => read < needed))
        {
            ForEachRow(rows, row =>
            {
                ref var slot = ref ring[read++ % size];
                slot.Patient = patient;
                row.CopyTo(slot.Row ??= new float[width]);
                var oldest = (int)(read % size);
                for (var shuffle = 0; read >= size && read <= needed && shuffle < found.Length; shuffle++)
                {
                    if (HasMatch(sorted, key, ring, oldest, shuffle))
                        found[shuffle].Add(ring[oldest].Patient);
                }
            });
        }
    }

    private bool HasMatch(float[][] sorted, int key, (string Patient, float[] Row)[] ring, int row, int shuffle)
    {
        float ValueOf(int column) => ring[(row + (shuffle * column)) % ring.Length].Row[column];
        var (value, low, high) = (ValueOf(key), 0, sorted.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = sorted[middle][key] - value >= -tolerance[key] ? (low, middle) : (middle + 1, high);
        }

        for (var i = low; i < sorted.Length && sorted[i][key] - value <= tolerance[key]; i++)
        {
            var c = 0;
            while (c < width && Math.Abs(sorted[i][c] - ValueOf(c)) <= tolerance[c])
                c++;
            if (c == width)
                return true;
        }

        return false;
    }

    /// <summary>Averages a term over all rows, for each column.</summary>
    private float[] Average(Action<ReadOnlySpan<float>, float[]> computeTerm)
    {
        var (sum, term) = (new double[width], new float[width]);
        foreach (var (_, rows) in patients)
        {
            ForEachRow(rows, row =>
            {
                computeTerm(row, term);
                ColumnArithmetic.Add(term, sum);
            });
        }

        return Array.ConvertAll(sum, total => (float)(total / count));
    }

    private void ForEachRow(IBagSource rows, Action<ReadOnlySpan<float>> visit) => rows.ForEachBlock(block =>
    {
        for (; !block.IsEmpty; block = block[width..])
            visit(block[..width]);
    });
}
