using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>
/// Recognises the tissue of a tile: that of the read tile which looks most like it, by the cosine of their features. These are scaled by
/// the read tiles.
/// </summary>
internal sealed class TissueRecogniser
{
    private const int Shuffles = 199;

    private readonly NamedTile[] tiles;
    private readonly CosineScale scale;
    private readonly float[][] rows;

    /// <param name="tiles">At least one.</param>
    public TissueRecogniser(IEnumerable<NamedTile> tiles)
    {
        this.tiles = [.. tiles.OrderBy(t => t.Patient)];
        scale = new CosineScale([.. this.tiles.Select(t => t.Features)]);
        rows = [.. this.tiles.Select(t => scale.Apply(t.Features))];
    }

    /// <summary>Gets the tissue of a tile.</summary>
    /// <param name="features">Its features as stored.</param>
    public int Find(ReadOnlySpan<float> features) => tiles[FindNearest(scale.Apply(features), patient: -1)].Category;

    /// <summary>
    /// Gets the kinds of tissue that the tiles of other patients recognise better than by chance: better than after 98 % of shuffles of
    /// each patient's answers. Results without them are still to be tested.
    /// </summary>
    public ImmutableArray<TestedTissue> FindRecognised()
    {
        int[] nearest = [.. tiles.Select((t, i) => FindNearest(rows[i], t.Patient))];
        if (nearest.Contains(-1))
            return [];
        int[] answers = [.. tiles.Select(t => t.Category)];
        var (draw, patients) = (new RandomStream(1, "tissue", "answers", 0), tiles.CountBy(t => t.Patient).ToList());
        List<int[]> shuffled = [.. Enumerable.Range(0, Shuffles).Select(_ => Shuffle())];
        return
        [
            .. from category in answers.Distinct().Order()
               let own = Count(answers, category)
               where shuffled.Count(s => Gain(Count(s, category)) >= Gain(own)) < 0.02 * (Shuffles + 1)
               select new TestedTissue(category, own.With / (own.With + own.Without),
                   own.OthersWith / (own.OthersWith + own.OthersWithout), []),
        ];

        int[] Shuffle()
        {
            var (copy, start) = (answers.ToArray(), 0);
            foreach (var (_, count) in patients)
            {
                draw.Shuffle(copy.AsSpan(start, count));
                start += count;
            }

            return copy;
        }

        // Tiles with the tissue and the others: how many are taken for it, and how many are not.
        TwoByTwo Count(int[] read, int category)
        {
            var counts = new double[4];
            for (var i = 0; i < read.Length; i++)
                counts[(read[i] == category ? 0 : 2) + (read[nearest[i]] == category ? 0 : 1)]++;
            return new TwoByTwo(counts[0], counts[1], counts[2], counts[3]);
        }

        static double Gain(TwoByTwo table) => (table.With * table.OthersWithout) - (table.Without * table.OthersWith);
    }

    /// <summary>Gets the tile that looks most like a given one; -1 if all are of its patient.</summary>
    private int FindNearest(float[] scaled, int patient)
    {
        var (nearest, best) = (-1, float.NegativeInfinity);
        for (var i = 0; i < rows.Length; i++)
        {
            if (tiles[i].Patient != patient && TensorPrimitives.Dot<float>(rows[i], scaled) is var cosine && cosine > best)
                (nearest, best) = (i, cosine);
        }

        return nearest;
    }
}
