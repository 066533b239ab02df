namespace Lamella.Simulation;

/// <summary>
/// Tells the hospital of a patient from the model's inputs alone, by the nearest mean of a hospital's training patients. It needs no more
/// than each hospital's sums and sums of squares.
/// </summary>
internal static class HospitalSignature
{
    /// <summary>Scores how well each test patient fits each hospital.</summary>
    public static PredictionTable Predict(ulong seed, StudyData data, List<SiteId> hospitals)
    {
        var sites = data.Training.Where(s => hospitals.Contains(s.Site.Id)).ToList();
        var training = sites.Select(s => s.Train.Select(VectorOf).ToArray()).ToArray();
        var count = training.Sum(t => t.Length);
        var means = Array.ConvertAll(training, MeanOf);
        var variance = new double[means[0].Length];
        foreach (var (patients, mean) in training.Zip(means))
        {
            foreach (var patient in patients)
            {
                for (var c = 0; c < variance.Length; c++)
                    variance[c] += Square(patient[c] - mean[c]) / count;
            }
        }

        return new PredictionTable(ShortcutNames.Signature, null, seed, [.. sites.SelectMany((site, index) => site.Test.Select(e =>
            new PredictionRow(e.PatientId, site.Site.Id, PredictionTable.Test, index, null, Fit(VectorOf(e)))))]);

        ImmutableArray<float> Fit(double[] patient)
        {
            var distances = Array.ConvertAll(means, mean => Enumerable.Range(0, variance.Length)
                .Where(c => variance[c] > 0).Select(c => Square(patient[c] - mean[c]) / variance[c]).DefaultIfEmpty(0).Average());

            // Relative to the nearest hospital, or a patient who is far from all would get 0 / 0.
            var nearest = distances.Min();
            var fits = Array.ConvertAll(distances, distance => Math.Exp(-0.5 * (distance - nearest)));
            return [.. fits.Select(f => (float)(f / fits.Sum()))];
        }
    }

    private static double Square(double x) => x * x;

    private static double[] MeanOf(double[][] patients) =>
        [.. Enumerable.Range(0, patients[0].Length).Select(c => patients.Average(p => p[c]))];

    /// <summary>Gets the mean of a patient's tile features; without tiles, the clinical columns.</summary>
    private static double[] VectorOf(Example example) =>
        example.Bag is PatientBag bag ? bag.GetMean() : [.. example.Covariates.ToArray().Select(x => (double)x)];
}
