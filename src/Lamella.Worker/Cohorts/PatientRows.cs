namespace Lamella.Worker;

/// <summary>The patients' rows that the attack tries to recover.</summary>
internal sealed class PatientRows
{
    /// <summary>Maximum error of a recovered value, in standard deviations of its column.</summary>
    private const double Tolerance = .01;

    private readonly List<(string Patient, float[] Row)> all = [];
    private readonly double[] tolerance;

    public PatientRows(IReadOnlyList<Example> patients, ModelShape shape, bool tiles)
    {
        foreach (var patient in patients)
        {
            if (!tiles && shape.Covariates > 0)
            {
                all.Add((patient.PatientId, patient.Covariates.ToArray()));
                continue;
            }

            var bag = patient.Bag!;
            var values = new float[bag.Count * bag.Dimension];
            bag.Read(values);
            all.AddRange(values.Chunk(bag.Dimension).Select(row => (patient.PatientId, row)));
        }

        // Ignore constant columns, which distinguish nobody, and allow for rounding in the others.
        tolerance = new double[all[0].Row.Length];
        for (var c = 0; c < tolerance.Length; c++)
        {
            var mean = all.Average(r => r.Row[c]);
            var deviation = Math.Sqrt(all.Average(r => (r.Row[c] - mean) * (r.Row[c] - mean)));
            tolerance[c] = deviation > 1e-6 * Math.Max(1, Math.Abs(mean)) ? Tolerance * deviation : double.PositiveInfinity;
        }
    }

    /// <summary>
    /// Adds the patients whose row matches. With a shuffle above 0, each column is shifted by a different number of rows.
    /// </summary>
    public void Match(float[] found, int shuffle, HashSet<string> patients)
    {
        if (found.Length != tolerance.Length)
            return;
        for (var i = 0; i < all.Count; i++)
        {
            var same = true;
            for (var c = 0; same && c < found.Length; c++)
                same = Math.Abs(found[c] - all[(i + (shuffle * c)) % all.Count].Row[c]) <= tolerance[c];
            if (same)
                patients.Add(all[i].Patient);
        }
    }
}
