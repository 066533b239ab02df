namespace Lamella.Federation;

/// <summary>
/// Tallies how well the number of tiles alone orders the patients of a hospital: as an AUC of each class, or as the concordance with a
/// time or a number. Chance is 0.5, and a value on either side of it is an association.
/// </summary>
internal sealed class TileCountCheck
{
    private readonly TaskSpec task;

    public TileCountCheck(TaskSpec task)
    {
        this.task = task;
        Figures = [.. Enumerable.Range(0, task.Outputs).Select(CreateFigure)];
    }

    /// <summary>Gets the figure of each output.</summary>
    public ImmutableArray<WithinFigure> Figures { get; }

    public IEnumerable<Tally> Declare() =>
        Figures.SelectMany(figure => figure.Declare()).Select(tally => tally with { IsAboutModel = false });

    private WithinFigure CreateFigure(int output) =>
        new($"tile-count-{output + 1}", "how well the number of tiles predicts", patients => GetParts(patients, output))
        {
            KeepsNoise = true,
        };

    private List<HospitalPart> GetParts(TalliedPatients patients, int output)
    {
        if (patients.Tiles is not { } tiles)
            return [];
        var scored = patients.Scored;
        if (task is RegressionTask)
        {
            // Harrell's index orders numbers too, if everybody has the event and a higher number comes earlier.
            var events = Array.ConvertAll(scored.Outcome, _ => 1f);
            var times = Array.ConvertAll(scored.Outcome, outcome => -outcome);
            return [HospitalPart.OfConcordanceIndex(new ScoredPatients(events, tiles, 1, times))];
        }

        var byTiles = new ScoredPatients(scored.Outcome, tiles, 1, scored.Time);
        if (task is SurvivalTask)
            return [HospitalPart.OfConcordanceIndex(byTiles)];
        return [HospitalPart.OfAuc(byTiles, output: 0, positiveClass: task is MulticlassTask ? output : 1)];
    }
}
