namespace Lamella.Worker;

/// <summary>
/// Tests a map by interventions on a patient's tiles: takes away or adds the most relevant ones, and as many at random. A map that does not
/// beat random order explains nothing.
/// </summary>
/// <remarks>
/// A heatmap counts as an explanation only if its order of tiles beats a random order. A true heatmap of a wrong model passes too.
/// </remarks>
/// <param name="Shares">The shares of tiles.</param>
/// <param name="Relevant">How far the result moves away from (taken) or towards (added) the model's answer, by share.</param>
/// <param name="RandomOrders">The same for tiles in random orders.</param>
internal sealed record TileIntervention(ImmutableArray<double> Shares, ImmutableArray<double> Relevant,
    ImmutableArray<ImmutableArray<double>> RandomOrders)
{
    /// <summary>Number of random orders.</summary>
    private const int Orders = 2;

    /// <summary>Maximum number of a patient's tiles in a test, drawn at random: more take time and change the curves little.</summary>
    private const int MaxTiles = 1000;

    private static readonly ImmutableArray<double> Steps = [0.01, 0.02, 0.05, 0.1, 0.2, 0.35, 0.5];

    /// <summary>Gets the mean over the random orders.</summary>
    public ImmutableArray<double> Random => [.. Shares.Select((_, i) => RandomOrders.Average(order => order[i]))];

    /// <summary>Gets the raw output with which the test starts.</summary>
    public double Start { get; private init; }

    /// <summary>Gets 1 if the curves say how far the raw output rises, -1 if how far it falls.</summary>
    public int Direction { get; private init; }

    /// <summary>Gets the mean distance between the curves; above 0, the map beats random order.</summary>
    public double Gain => Relevant.Zip(Random, (r, x) => r - x).Average();

    /// <summary>Takes tiles away from a patient: which ones does the result need?</summary>
    /// <param name="contributions">What each tile adds to the output.</param>
    /// <param name="isHigh">Whether the model's answer is the high one.</param>
    public static TileIntervention Necessity(PatientExplainer model, Example patient, float[] contributions, bool isHigh, ulong seed)
    {
        var (rows, width) = RowsOf(patient);
        (rows, contributions) = Draw(rows, width, contributions, seed);
        var (whole, sign) = (model.ScoreOf(patient, rows), isHigh ? 1 : -1);
        return Run(contributions, isHigh, seed, taken => sign * (whole - model.ScoreOf(patient,
            Take(rows, width, Enumerable.Range(0, rows.Length / width).Except(taken))))) with
        { Start = whole, Direction = -sign };
    }

    /// <summary>Adds tiles to another patient with the opposite answer: which ones are enough to change it?</summary>
    public static TileIntervention Sufficiency(PatientExplainer model, Example patient, float[] contributions, bool isHigh, Example other,
        ulong seed)
    {
        var ((rows, width), (others, _)) = (RowsOf(patient), RowsOf(other));
        (rows, contributions) = Draw(rows, width, contributions, seed);
        (others, _) = Draw(others, width, new float[others.Length / width], seed);
        var (before, sign) = (model.ScoreOf(other, others), isHigh ? 1 : -1);
        return Run(contributions, isHigh, seed, added =>
            sign * (model.ScoreOf(other, (float[])[.. others, .. Take(rows, width, added)]) - before)) with
        { Start = before, Direction = sign };
    }

    private static TileIntervention Run(float[] contributions, bool isHigh, ulong seed, Func<IEnumerable<int>, double> move)
    {
        int[] ranked = [.. Enumerable.Range(0, contributions.Length).OrderBy(i => isHigh ? -contributions[i] : contributions[i])];
        var orders = Enumerable.Range(0, Orders).Select(order =>
        {
            var shuffled = Enumerable.Range(0, contributions.Length).ToArray();
            new RandomStream(seed, "interventions", "order", (ulong)order).Shuffle(shuffled.AsSpan());
            return shuffled;
        }).ToList();
        int CountOf(double share) => Math.Clamp((int)Math.Round(share * contributions.Length), 1, Math.Max(1, contributions.Length - 1));
        return new TileIntervention(Steps, [.. Steps.Select(s => move(ranked.Take(CountOf(s))))],
            [.. orders.Select(order => Steps.Select(s => move(order.Take(CountOf(s)))).ToImmutableArray())]);
    }

    private static (float[] Rows, float[] Contributions) Draw(float[] rows, int width, float[] contributions, ulong seed)
    {
        if (contributions.Length <= MaxTiles)
            return (rows, contributions);
        var order = Enumerable.Range(0, contributions.Length).ToArray();
        new RandomStream(seed, "interventions", "tiles", 0).Shuffle(order.AsSpan());
        int[] drawn = [.. order.Take(MaxTiles).Order()];
        return (Take(rows, width, drawn), [.. drawn.Select(t => contributions[t])]);
    }

    private static (float[] Rows, int Width) RowsOf(Example patient)
    {
        var tiles = ((PatientBag)patient.Bag!).Tiles;
        var rows = new float[tiles.Count * tiles.Dimension];
        tiles.Read(rows);
        return (rows, tiles.Dimension);
    }

    internal static float[] Take(float[] rows, int width, IEnumerable<int> tiles)
    {
        int[] kept = [.. tiles];
        var taken = new float[kept.Length * width];
        for (var i = 0; i < kept.Length; i++)
            rows.AsSpan(kept[i] * width, width).CopyTo(taken.AsSpan(i * width));
        return taken;
    }
}
