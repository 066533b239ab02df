namespace Lamella.Federation;

/// <summary>
/// Tallies the <see cref="ShortcutCheck"/> of the number of tiles between hospitals. Chance is 0.5, and a value on either side of it is an
/// association.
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
        return [ShortcutCheck.GetPart(task, new ScoredPatients(scored.Outcome, tiles, 1, scored.Time), output)];
    }
}
