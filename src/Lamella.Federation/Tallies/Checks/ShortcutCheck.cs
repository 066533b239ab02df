namespace Lamella.Federation;

/// <summary>
/// Finds the traits of slides that alone order the patients of a hospital. A hospital and a simulation judge all traits here. Between
/// hospitals, <see cref="TileCountCheck"/> tallies the same concordance for the number of tiles.
/// </summary>
/// <remarks>
/// Pen or a second scanner may concern only a few patients, for whom a normal approximation fails. So the limit comes from the largest of
/// all statistics when outcomes are shuffled within hospitals (single-step max-T; Westfall and Young 1993).
/// </remarks>
internal static class ShortcutCheck
{
    public const double Chance = 0.5;

    /// <summary>The share of studies without any such association that get a warning.</summary>
    public const double FalseAlarms = 0.01;

    /// <summary>The number of orders of the outcomes that are compared, including the true one.</summary>
    private const int Orders = 1000;

    /// <summary>Two-sided limit of one normal statistic at 1 %. Below it, shuffling is not worth its time.</summary>
    private const double MinStatistic = 2.576;

    /// <summary>Statistics that differ by less are equal, but for rounding.</summary>
    private const double Rounding = 1e-9;

    /// <summary>Gets a hospital's part in the AUC of a class, or in the concordance with a time or a number.</summary>
    /// <param name="patients">The patients, with a trait as their only score.</param>
    public static HospitalPart GetPart(TaskSpec task, ScoredPatients patients, int output)
    {
        if (task is SurvivalTask)
            return HospitalPart.OfConcordanceIndex(patients);
        if (task is not RegressionTask)
            return HospitalPart.OfAuc(patients, output: 0, positiveClass: task is MulticlassTask ? output : 1);

        // Harrell's index orders numbers too, if everybody has the event and a higher number comes earlier.
        var events = Array.ConvertAll(patients.Outcome, _ => 1f);
        var times = Array.ConvertAll(patients.Outcome, outcome => -outcome);
        return HospitalPart.OfConcordanceIndex(new ScoredPatients(events, patients.Scores, 1, times));
    }

    /// <summary>Lists each trait that goes together with the outcome, over all hospitals or else at one.</summary>
    public static List<SlideShortcut> Find(TaskSpec task, IReadOnlyList<HospitalTraits> hospitals)
    {
        var candidates = ListCandidates(task, hospitals);
        int[][] orders = [.. hospitals.Select(hospital => Enumerable.Range(0, hospital.Outcome.Length).ToArray())];
        var observed = candidates.ToDictionary(candidate => candidate, candidate => Standardise(candidate, orders));
        if (observed.Values.All(statistic => statistic <= MinStatistic))
            return [];

        var limit = Math.Max(MinStatistic, FindLimit(candidates, orders, observed.Values.Max()) + Rounding);
        var clearest = candidates.Where(candidate => observed[candidate] > limit)
            .OrderByDescending(candidate => candidate.Hospital is null)
            .ThenByDescending(candidate => observed[candidate])
            .DistinctBy(candidate => candidate.Parts[0].Column.Trait);
        return [.. clearest.Select(candidate => Describe(task, hospitals, candidate))];
    }

    private static List<Candidate> ListCandidates(TaskSpec task, IReadOnlyList<HospitalTraits> hospitals)
    {
        var parts = new List<Part>();
        foreach (var (place, hospital) in hospitals.Index())
        {
            for (var output = 0; output < task.Outputs; output++)
            {
                var scores = LinearRankStatistic.ScoreOutcomes(task, hospital.Outcome, hospital.Time, output);
                foreach (var column in hospital.Columns)
                    parts.Add(new Part(place, column, output, new LinearRankStatistic(column.Values, scores)));
            }
        }

        var candidates = new List<Candidate>();
        var varying = parts.Where(part => part.Statistic.Variance > Rounding);
        foreach (var same in varying.GroupBy(part => (part.Column.Trait, part.Column.Measure, part.Output)))
        {
            if (hospitals.Count == 1 || same.Count() > 1)
                candidates.Add(new Candidate([.. same], Hospital: null));

            // A habit of one hospital can vanish in the sum over many.
            if (hospitals.Count > 1)
                candidates.AddRange(same.Select(part => new Candidate([part], hospitals[part.Place].Site)));
        }

        return candidates;
    }

    /// <summary>Gets the absolute value of the stratified statistic, in standard deviations.</summary>
    private static double Standardise(Candidate candidate, int[][] orders)
    {
        var sum = 0.0;
        var variance = 0.0;
        foreach (var part in candidate.Parts)
        {
            sum += part.Statistic.Sum(orders[part.Place]);
            variance += part.Statistic.Variance;
        }

        return Math.Abs(sum) / Math.Sqrt(variance);
    }

    /// <param name="clearest">The largest observed statistic. The shuffling stops once the limit is known to reach it.</param>
    private static double FindLimit(List<Candidate> candidates, int[][] orders, double clearest)
    {
        const int Tail = (int)(FalseAlarms * Orders);
        var reached = 0;
        var random = new RandomStream(seed: 0, "shortcuts", Purposes.Permutation, step: 0);
        var largest = new double[Orders - 1];
        for (var i = 0; i < largest.Length && reached < Tail; i++)
        {
            foreach (var order in orders)
                random.Shuffle(order.AsSpan());
            largest[i] = candidates.Max(candidate => Standardise(candidate, orders));
            if (largest[i] >= clearest)
                reached++;
        }

        Array.Sort(largest);
        return largest[^Tail];
    }

    private static SlideShortcut Describe(TaskSpec task, IReadOnlyList<HospitalTraits> hospitals, Candidate candidate)
    {
        var parts = new List<HospitalPart>();
        foreach (var (place, column, output, _) in candidate.Parts)
        {
            var patients = new ScoredPatients(hospitals[place].Outcome, column.Values, 1, hospitals[place].Time);
            var known = Enumerable.Range(0, patients.Count).Where(row => !float.IsNaN(column.Values[row]));
            parts.Add(GetPart(task, patients.Take([.. known]), output));
        }

        var concordance = parts.Sum(part => part.Numerator) / parts.Sum(part => part.Weight);

        // The number of tiles keeps its direction, as in the report's figure from the totals.
        var trait = candidate.Parts[0].Column.Trait;
        var shown = trait == SlideTrait.TileCount ? concordance : Math.Max(concordance, 1 - concordance);
        return new SlideShortcut(trait, shown, candidate.Hospital);
    }

    /// <param name="Place">The hospital's position among all.</param>
    private sealed record Part(int Place, TraitColumn Column, int Output, LinearRankStatistic Statistic);

    private sealed record Candidate(Part[] Parts, SiteId? Hospital);
}
