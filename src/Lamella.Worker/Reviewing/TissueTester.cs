namespace Lamella.Worker;

/// <summary>
/// Measures how a model's results change without a tissue: takes the tiles of one kind away from a patient in steps, and as many at random.
/// </summary>
/// <remarks>This test cannot name the decisive tissue, because the others weigh more without it.</remarks>
/// <param name="score">Gets the model's raw output for a patient with some tiles, given by their features.</param>
internal sealed class TissueTester(TissueRecogniser finder, Func<int, ReadOnlyMemory<float>, double> score, ulong seed)
{
    /// <summary>Maximum number of a patient's tiles in a test, drawn at random.</summary>
    private const int MaxTiles = 1000;

    /// <summary>Minimum number of tiles of a kind, so that each step takes another number away.</summary>
    private const int MinTiles = 4;

    /// <param name="patients">Names and tiles.</param>
    /// <param name="progress">Receives the number of finished patients.</param>
    /// <returns>The recognised kinds of tissue.</returns>
    public ImmutableArray<TestedTissue> Run(IReadOnlyList<(string Name, IBagSource Tiles)> patients, Action<int> progress,
        CancellationToken cancellation)
    {
        var recognised = finder.FindRecognised();
        var (outputs, falls) = (new double[patients.Count], new List<(int Category, int Patient, double[] Falls)>());
        for (var i = 0; i < patients.Count; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            outputs[i] = Test(i, patients[i].Tiles, recognised, (category, fall) => falls.Add((category, i, fall)));
            progress(i + 1);
        }

        // A model's answer is high or low beside its other patients: a network may call all of them positive.
        var middle = outputs.Order().ElementAt(outputs.Length / 2);
        return [.. recognised.Select(r => r with
        {
            Patients = [.. falls.Where(f => f.Category == r.Category).Select(f => (outputs[f.Patient] >= middle
                ? new PatientChange(true, [.. f.Falls]) : new PatientChange(false, [.. f.Falls.Select(x => -x)])) with
            {
                Patient = patients[f.Patient].Name,
            })],
        })];
    }

    /// <summary>Tests a patient.</summary>
    /// <param name="add">
    /// Receives for each kind of tissue how much lower the output is without it than without as many random tiles.
    /// </param>
    /// <returns>The output with all tiles.</returns>
    private double Test(int number, IBagSource patient, ImmutableArray<TestedTissue> recognised, Action<int, double[]> add)
    {
        var (draw, width) = (new RandomStream(seed, "tissue", "tiles", (ulong)number), patient.Dimension);
        var rows = new float[patient.Count * width];
        patient.Read(rows);
        var all = Enumerable.Range(0, patient.Count).ToArray();
        draw.Shuffle(all.AsSpan());
        int[] tiles = [.. all.Take(MaxTiles)], random = [.. tiles];
        foreach (var kind in tiles.GroupBy(t => finder.Find(rows.AsSpan(t * width, width)))
            .Where(k => recognised.Any(r => r.Category == k.Key)))
        {
            int[] own = [.. kind];
            if (own.Length < MinTiles)
                continue;
            draw.Shuffle(random.AsSpan());
            add(kind.Key, [.. TissueNeed.Shares.Select(share => Math.Min((int)Math.Round(share * own.Length), tiles.Length - 1))
                .Select(count => ScoreWithout(random.AsSpan(0, count)) - ScoreWithout(own.AsSpan(0, count)))]);
        }

        return ScoreWithout([]);

        double ScoreWithout(ReadOnlySpan<int> taken)
        {
            var gone = taken.ToArray().ToHashSet();
            var (kept, at) = (new float[(tiles.Length - gone.Count) * width], 0);
            foreach (var tile in tiles.Where(t => !gone.Contains(t)))
            {
                rows.AsSpan(tile * width, width).CopyTo(kept.AsSpan(at));
                at += width;
            }

            return score(number, kept);
        }
    }
}
