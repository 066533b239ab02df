namespace Lamella.Bench;

/// <summary>A report's headline beside the figures recomputed from the predictions.</summary>
/// <param name="Answer">The report's answer in words.</param>
/// <param name="Headline">The figure of that answer; null if it has no figure.</param>
/// <param name="Reproduced">The headline's value, recomputed as the report defines it.</param>
/// <param name="Recomputed">The figure over all held-out patients, or else all tested ones; null if it is undefined.</param>
internal sealed record ReportCheck(string Answer, Figure? Headline, double? Reproduced, Figure? Recomputed, GroupSize Cohort)
{
    /// <summary>Gets the name of the metric.</summary>
    public string Metric { get; init; } = "";

    /// <summary>Gets the primary model; null in a study with one model.</summary>
    public string? Model { get; init; }

    /// <summary>Gets whether the headline comes from noisy totals.</summary>
    public bool IsTallied { get; init; }

    /// <summary>Gets whether the headline is that of held-out patients, whose outcomes are hidden by more noise.</summary>
    public bool HidesOutcomes { get; init; }

    /// <summary>Gets the network's figure, recomputed for the same patients; null without a network or without totals.</summary>
    public double? Network { get; init; }

    /// <summary>Gets the figure of the study's <see cref="PooledBaseline"/>; null without one.</summary>
    public Figure? Baseline { get; init; }

    /// <summary>Gets the figure of the same model, trained with all patients in one place.</summary>
    public double? Pooled { get; init; }

    /// <summary>Gets the report's comparison with the hospitals' own models.</summary>
    public ArmDifference? OverOwn { get; init; }

    /// <summary>Gets what <c>study check</c> printed about the draft.</summary>
    public string Audit { get; init; } = "";

    /// <param name="results">The folder with the report.</param>
    /// <param name="simulated">The folder of a simulation with the same models; for a simulated study, the same folder.</param>
    /// <exception cref="InvalidDataException">Files are missing, or the two folders have different models.</exception>
    public static ReportCheck Read(string results, string simulated)
    {
        var (reported, replayed) = (ReadOutcome(results), ReadOutcome(simulated));
        var runs = GetFederatedRuns(replayed);
        if (!GetFederatedRuns(reported).Select(run => run.ModelSha256).ToHashSet().SetEquals(runs.Select(run => run.ModelSha256)))
            throw new InvalidDataException("The simulation with the sites' draws trained other models than the sites.");
        var page = FirstPage.Read(results);
        var external = ListExternal(ProtocolReader.ReadOrThrow(Path.Combine(simulated, "protocol.yaml")));
        var predictions = TestPredictions.Read(simulated, runs).SelectLeading(external);
        var cohort = FirstPage.Read(simulated).Cohort ?? throw new InvalidDataException("The report does not count its patients.");
        var totals = Directory.GetFiles(simulated, StudyTables.TotalsName, SearchOption.AllDirectories);
        if (!totals.All(file => File.ReadAllText(file) == File.ReadAllText(Path.Combine(results, Path.GetRelativePath(simulated, file)))))
            throw new InvalidDataException("The simulation with the sites' draws has other totals than the sites.");
        var overAll = totals.Length > 0 ? predictions.ComputeAcrossFolds() : predictions.ComputeOverAll();
        var network = Path.Combine(simulated, StudyFiles.ByModelName, "network");

        var headline = page.Value is { } value ? new Figure(value, overAll?.Group ?? new GroupSize(0, 0)) : null;
        return new ReportCheck(page.Answer, headline, overAll?.Value, overAll, cohort)
        {
            Metric = ReportFormat.Metric(reported.Findings.Metric),
            Model = reported.Findings.AllFigures.Model,
            IsTallied = totals.Length > 0,
            HidesOutcomes = reported.Findings.Groups.Any(group => group.Totals.HidesOutcomes),
            Pooled = replayed.Findings.AllFigures.Arms
                .FirstOrDefault(s => s is { Arm.Kind: ArmKind.Pooled, Scope.Kind: FigureKind.Overall })?.Value,
            OverOwn = reported.Findings.AllFigures.Differences
                .FirstOrDefault(c => c is { Against: "own-model", Scope.Kind: FigureKind.MeanOfHospitals }),
            Network = totals.Length == 0 || !Directory.Exists(network) ? null
                : TestPredictions.Read(network, GetFederatedRuns(ReadOutcome(network))).SelectLeading(external).ComputeAcrossFolds()?.Value,
        };
    }

    /// <summary>A hospital that has only test patients belongs to the test set, although its role is external.</summary>
    private static List<SiteId> ListExternal(StudyProtocol study)
    {
        var testing = study.Sites.Where(site => site.Role == SiteRole.External).Select(site => site.Id).ToList();
        if (study.Split is CrossValidation split)
            testing.RemoveAll(split.HasTestSetAt);
        return testing;
    }

    private static StudyOutcome ReadOutcome(string folder) =>
        StudyFiles.Read(folder) ?? throw new InvalidDataException($"{folder} has no finished study.");

    /// <summary>Gets the runs of the first strategy, which the summary describes.</summary>
    private static List<RunResult> GetFederatedRuns(StudyOutcome outcome) =>
        [.. outcome.Results.Runs.Where(run => run.Arm == ArmNames.Federated).GroupBy(run => run.Strategy).Take(1).SelectMany(runs => runs)];
}
