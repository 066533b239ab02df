namespace Lamella.Bench;

/// <summary>
/// Draws a seed's shape. Chance alone would miss the pairs of rare traits, so some seeds start from a row of a covering array: a short
/// list of partial shapes that together have every pair. The rows recur in each <see cref="Period"/>.
/// </summary>
internal static class ShapeDraw
{
    /// <summary>So many consecutive seeds cover every pair of traits.</summary>
    public const int Period = 500;

    /// <summary>Every fourth seed takes a row, which spreads the slow studies.</summary>
    private const int RowSpacing = 4;

    /// <summary>The traits that multiply a study's time.</summary>
    private static readonly Trait[] Slow = [Trait.Processes, Trait.Thirty, Trait.OtherNetwork, Trait.DraftedNetwork, Trait.NamedPrimary];

    private static readonly List<List<Trait>> Rows = BuildCoveringArray();

    public static StudyShape Draw(ulong seed)
    {
        var traits = new List<Trait>();
        var place = (int)(seed % Period);
        if (place % RowSpacing == 0)
            traits.AddRange(Rows.ElementAtOrDefault(place / RowSpacing) ?? []);
        var random = new RandomStream(seed, "shape", Purposes.Synthetic, 0);
        foreach (var choice in ShapeChoices.All.OrderByDescending(choice => choice == ShapeChoices.Twists))
        {
            var options = choice.Where(option => ShapeChoices.IsFeasible([.. traits, option.Trait])).ToList();

            // A slow study gets no further slow trait by chance.
            if (traits.Exists(Slow.Contains) && options.Exists(option => !Slow.Contains(option.Trait)))
                options.RemoveAll(option => Slow.Contains(option.Trait));
            var lots = options.SelectMany(option => Enumerable.Repeat(option.Trait, option.Weight)).ToList();
            traits.Add(lots[random.NextInt(lots.Count)]);
        }

        return new StudyShape(seed, [.. traits.Distinct().Order()]);
    }

    /// <summary>Puts each pair into the row that already has most of it, but makes no row slower.</summary>
    private static List<List<Trait>> BuildCoveringArray()
    {
        var rows = new List<List<Trait>>();
        foreach (var pair in ShapeChoices.ListPairs().OrderByDescending(pair => pair.Count(Slow.Contains)))
        {
            // The few rows between processes take no other pairs, so that chance still varies them.
            var best = rows.Where(row => pair.Intersect(Slow).All(row.Contains))
                .Where(row => pair.Contains(Trait.Processes) || !row.Contains(Trait.Processes))
                .OrderByDescending(row => pair.Count(row.Contains))
                .FirstOrDefault(row => ShapeChoices.IsFeasible([.. row, .. pair]));
            if (best is null)
                rows.Add([.. pair]);
            else
                best.AddRange([.. pair.Except(best)]);
        }

        return rows;
    }
}
