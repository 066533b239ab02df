namespace Lamella.Worker;

/// <summary>
/// Chooses the tiles of a review. A quarter are those that raise the highest predictions most, a quarter those that lower the lowest ones
/// most, and half are random tiles of the same patients. Where one direction decides alone, random tiles replace those of the other.
/// </summary>
/// <param name="maxPatients">Maximum number of patients, half of them from each end.</param>
/// <param name="maxTiles">Maximum number of decisive tiles of one patient.</param>
internal sealed class ReviewDraw(PatientExplainer explainer, int maxPatients, int maxTiles)
{
    private const int TilesOfDirection = TissueQuestion.Tiles / 4;

    /// <summary>At most one in so many tiles of a patient counts as decisive.</summary>
    private const int TilesPerDecisive = 4;

    /// <param name="step">Is called before the work on each patient, with the number of patients that are ranked.</param>
    public List<ChosenTiles> Choose(IReadOnlyList<Example> patients, RandomStream random, Action<int> step)
    {
        var ranked = Rank(patients, step);
        var count = Math.Min(ranked.Count, maxPatients);
        var highest = Allot([.. ranked.Take(count - (count / 2))], TileKind.For);
        var lowest = Allot([.. ranked.TakeLast(count / 2).Reverse()], TileKind.Against);
        var directions = new DecisiveDirections(explainer);
        var candidates = new List<(ChosenTiles IfDecisive, int[] OnlyRandom)>();
        foreach (var (patient, kind, tiles) in highest.Concat(lowest))
        {
            step(patients.Count);
            var contributions = explainer.ContributionsOf(patient);

            // The shuffle also breaks ties, which would otherwise favour the slide's upper edge.
            int[] shuffled = [.. Enumerable.Range(0, contributions.Length)];
            random.Shuffle(shuffled.AsSpan());
            int[] highestFirst = [.. shuffled.OrderByDescending(tile => contributions[tile])];
            directions.Add(patient, isHigh: kind == TileKind.For, highestFirst, count: highestFirst.Length / TilesPerDecisive);

            var decisive = kind == TileKind.For ? highestFirst[..tiles] : [.. highestFirst.Reverse().Take(tiles)];
            var chosen = new ChosenTiles(patient, kind, decisive, Random: [.. shuffled.Except(decisive).Take(tiles)]);
            candidates.Add((chosen, OnlyRandom: shuffled[..(2 * tiles)]));
        }

        return candidates.ConvertAll(own =>
            directions.Decides(own.IfDecisive.Kind) ? own.IfDecisive : own.IfDecisive with { Decisive = [], Random = own.OnlyRandom });
    }

    /// <summary>
    /// Orders patients from the highest prediction to the lowest. All get the same clinical data, so slides alone decide.
    /// </summary>
    private List<Example> Rank(IReadOnlyList<Example> patients, Action<int> step)
    {
        var scored = new List<(Example Patient, double Score)>();
        foreach (var (done, patient) in patients.Index())
        {
            step(done);
            var alike = patient with { Covariates = patients[0].Covariates };
            if (GetCapacity(patient) > 0)
                scored.Add((alike, explainer.ScoreOf(alike)));
        }

        return [.. scored.OrderByDescending(entry => entry.Score).Select(entry => entry.Patient)];
    }

    /// <summary>Deals the decisive tiles of one direction to its patients in turn, the most extreme patient first.</summary>
    private IEnumerable<(Example Patient, TileKind Kind, int Tiles)> Allot(List<Example> patients, TileKind kind)
    {
        var turns = Enumerable.Range(0, TilesOfDirection).SelectMany(turn => patients.Where(patient => turn < GetCapacity(patient)));
        return turns.Take(TilesOfDirection).GroupBy(patient => patient.PatientId).Select(own => (own.First(), kind, own.Count()));
    }

    private int GetCapacity(Example patient) => Math.Min(maxTiles, ((PatientBag)patient.Bag!).Tiles.Count / TilesPerDecisive);
}

/// <summary>The tiles of one patient, by their places in the patient's bag.</summary>
/// <param name="Kind">The direction of the decisive ones.</param>
internal sealed record ChosenTiles(Example Patient, TileKind Kind, int[] Decisive, int[] Random);
