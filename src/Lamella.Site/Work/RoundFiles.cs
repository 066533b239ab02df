namespace Lamella.Site;

/// <summary>Contains the downloaded files of an order.</summary>
/// <param name="Model">The published model.</param>
/// <param name="Control">The strategy's control variate; null for none.</param>
/// <param name="Aggregates">Totals of the preparation round; null for none.</param>
internal sealed record RoundFiles(string Model, string? Control, string? Aggregates)
{
    /// <summary>Gets the paths of the files that the worker does not get, by hash: of the round before, and encrypted ones.</summary>
    internal IReadOnlyDictionary<string, string> Unread { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Gets the files of an update's earlier model; null for none.</summary>
    private StartSpec? Earlier { get; init; }

    /// <summary>Gets the bytes of all files.</summary>
    public long Length => All().Sum(f => new FileInfo(f.Path).Length);

    /// <summary>Gets the path of each input of a job.</summary>
    public ImmutableDictionary<string, string> ByName() => All().ToImmutableDictionary(f => f.Name, f => f.Path, StringComparer.Ordinal);

    /// <summary>Gets the hashes of the files that an order needs.</summary>
    public static (string Model, string? Control, string? Aggregates) HashesOf(SiteOrder order) => order switch
    {
        RoundOrder round => (round.ModelSha256, round.ControlSha256, round.AggregatesSha256),
        ScoreOrder score => (score.ModelSha256, score.FitsSha256, score.AggregatesSha256),
    };

    /// <summary>Gets the inputs of an order's job.</summary>
    internal static ImmutableArray<JobInput> InputsOf(SiteOrder order) =>
        [.. Locate(order, sha256 => sha256).All().Select(file => new JobInput(file.Name, file.Path))];

    /// <summary>Gets the files of an order from their hashes.</summary>
    internal static RoundFiles Locate(SiteOrder order, Func<string, string> getPath)
    {
        var (model, control, totals) = HashesOf(order);
        var earlier = (order as RoundOrder)?.Attempt.Earlier;
        return new RoundFiles(getPath(model), Find(control), Find(totals))
        {
            Earlier = earlier is null ? null : new StartSpec(getPath(earlier.Model), Find(earlier.Scaling)),
        };

        string? Find(string? sha256) => sha256 is null ? null : getPath(sha256);
    }

    private IEnumerable<(string Name, string Path)> All()
    {
        (string Name, string? Path)[] files =
        [
            (JobFolder.Model, Model), (JobFolder.Control, Control), (JobFolder.Aggregates, Aggregates),
            (JobFolder.EarlierWeights, Earlier?.Model), (JobFolder.EarlierScaling, Earlier?.Scaling),
        ];
        return files.Where(file => file.Path is not null).Select(file => (file.Name, file.Path!));
    }
}
