using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>
/// Finds the tiles of other patients that look most like a given one, by the cosine of their scaled features. It searches a sample that is
/// spread evenly over patients and their tiles, so that time and memory are bounded.
/// </summary>
internal sealed class SimilarTiles
{
    private const int MaxSampled = 4096, MaxPatients = 256, MaxFound = 6;

    private readonly List<SampledTile> places = [];
    private readonly List<float[]> rows = [];
    private readonly CosineScale scale;

    /// <summary>Draws the sample.</summary>
    /// <param name="patients">The hospital's patients.</param>
    public SimilarTiles(IReadOnlyList<Example> patients)
    {
        var chosen = Spread(patients.Count, MaxPatients).ToList();
        foreach (var patient in chosen)
        {
            var tiles = PatientBag.Load(patients[patient]);
            foreach (var tile in Spread(tiles.Count, Math.Max(1, MaxSampled / chosen.Count)))
            {
                var slide = tiles.SlideIndex?[tile] ?? 0;
                places.Add(new SampledTile(patients[patient], slide, tiles.SlideNames[slide],
                    tiles.SlideIndex?.Take(tile).Count(s => s == slide) ?? tile,
                    tiles.Coordinates is { } at ? (at[2 * tile], at[(2 * tile) + 1]) : null));
                rows.Add(tiles.Row(tile).ToArray());
            }
        }

        scale = new CosineScale(rows);
        for (var i = 0; i < rows.Count; i++)
            rows[i] = scale.Apply(rows[i]);
    }

    /// <summary>Gets the most similar tiles, one per patient, the nearest first.</summary>
    /// <param name="patient">Whose tile it is.</param>
    /// <param name="features">The tile's features as stored.</param>
    public IEnumerable<SampledTile> Find(string patient, ReadOnlySpan<float> features)
    {
        var wanted = scale.Apply(features);
        return places.Zip(rows, (place, row) => (Place: place, Cosine: TensorPrimitives.Dot<float>(row, wanted)))
            .Where(t => t.Place.Patient.PatientId != patient).OrderByDescending(t => t.Cosine).DistinctBy(t => t.Place.Patient.PatientId)
            .Take(MaxFound).Select(t => t.Place);
    }

    private static IEnumerable<int> Spread(int count, int limit) =>
        Enumerable.Range(0, Math.Min(count, limit)).Select(i => (int)((long)i * count / Math.Min(count, limit)));
}
