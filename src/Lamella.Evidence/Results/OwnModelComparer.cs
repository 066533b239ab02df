namespace Lamella.Evidence;

/// <summary>
/// Compares the federated model with the largest hospitals' own models and with the ensemble, from their predictions under one seed.
/// At other training hospitals nothing is compared, because the federated model trained there.
/// </summary>
internal sealed class OwnModelComparer
{
    private readonly StudyProtocol protocol;
    private readonly PredictionTable federated;
    private readonly PredictionTable? ensemble;
    private readonly List<PredictionTable> ownModels;
    private readonly ImmutableArray<SiteId> external;

    public OwnModelComparer(StudyProtocol protocol, IReadOnlyCollection<PredictionTable> predictions)
    {
        this.protocol = protocol;
        var seed = predictions.Min(table => table.Seed);
        var tables = predictions.Where(table => table.Seed == seed).ToList();
        federated = tables.First(table => table.ArmId == ArmId.Federated(protocol.Strategies[0].Name));
        ensemble = tables.Find(table => table.ArmId.Kind == ArmKind.Ensemble);
        var groups = protocol.Plan.Groups;
        external = groups.Exact.Contains(PatientGroup.External) ? groups.ListSites(PatientGroup.External) : [];

        var largest = ChooseLargest(protocol.MainSites);
        ownModels = tables.FindAll(table => table.ArmId.Site is { } site && largest.Contains(site));
        Hospitals = [.. largest, .. ChooseLargest(external)];
    }

    /// <summary>Gets the hospitals of the table: the training ones, and then the external ones.</summary>
    public ImmutableArray<SiteId> Hospitals { get; }

    /// <summary>Gets the federated figure minus the mean of the own models' figures at the external hospitals; null without any.</summary>
    public ArmDifference? CompareElsewhere()
    {
        if (external.IsEmpty || ownModels.Count == 0)
            return null;

        if (Subtract(ownModels, external) is { } estimate)
            return Judge(protocol, estimate, PatientScope.External, ownModels.Count);
        return new ArmDifference(federated.Strategy!, new ArmId(ArmKind.OwnModels)) { Scope = PatientScope.External };
    }

    /// <summary>Gives the difference from the mean of some own models its interval and verdict.</summary>
    public static ArmDifference Judge(StudyProtocol protocol, Estimate estimate, PatientScope scope, int models)
    {
        var interval = estimate.GetInterval();
        return new ArmDifference(protocol.Strategies[0].Name, new ArmId(ArmKind.OwnModels))
        {
            Scope = scope,
            Value = estimate.Value,
            Low = interval.Low,
            High = interval.High,
            Hospitals = models,
            Verdict = estimate.StandardError > 0 ? VerdictRule.Decide(interval, protocol.Reporting.Verdict?.Margin) : VerdictKind.NotShown,
            Detectable = (Interval.Z95 + VerdictRule.PowerQuantile) * estimate.StandardError,
        };
    }

    /// <summary>Lists the comparisons in which an own model or the ensemble does clearly better than the federated model.</summary>
    public ImmutableArray<ArmDifference> ListBetterRivals() => SelectBetterRivals(federated.Strategy!,
        [.. ListComparisons().Select(one => new RivalComparison(one.Rival.ArmId, one.Scope, Subtract([one.Rival], one.Sites)))]);

    /// <summary>Selects the comparisons that a rival clearly wins.</summary>
    public static ImmutableArray<ArmDifference> SelectBetterRivals(string strategy, List<RivalComparison> comparisons)
    {
        var known = comparisons.FindAll(one => one.Gain is not null);
        return [.. HolmRule.FindNegative(known.ConvertAll(one => one.Gain!)).Select(place => Describe(known[place]))];

        ArmDifference Describe(RivalComparison won)
        {
            var interval = won.Gain!.GetInterval();
            var difference = new ArmDifference(strategy, won.Rival) { Scope = won.Scope, Verdict = VerdictKind.Worse };
            return difference with { Value = won.Gain.Value, Low = interval.Low, High = interval.High };
        }
    }

    private IEnumerable<(PredictionTable Rival, PatientScope Scope, ImmutableArray<SiteId> Sites)> ListComparisons()
    {
        foreach (var own in ownModels)
        {
            var home = own.ArmId.Site!.Value;
            yield return (own, PatientScope.At(home), [home]);
            yield return (own, PatientScope.External, external);
        }

        if (ensemble is null)
            yield break;

        yield return (ensemble, PatientScope.Overall, protocol.MainSites);
        yield return (ensemble, PatientScope.External, external);
    }

    /// <summary>They keep the order of their ids, which tells nothing about their sizes.</summary>
    private List<SiteId> ChooseLargest(ImmutableArray<SiteId> sites) =>
        [.. sites.OrderByDescending(site => federated.TestRows(ScopeNames.Site(site)).Length).Take(OwnModelRules.MaxModels).Order()];

    /// <returns>Null if the hospitals have too few patients for a figure.</returns>
    private Estimate? Subtract(List<PredictionTable> rivals, ImmutableArray<SiteId> sites)
    {
        var model = Score(federated, sites);
        if (model.Count == 0 || MinimumCell.GetSuppressionReason(protocol.Task, model, protocol.Reporting.MinimumCell) is not null)
            return null;

        var group = external.Contains(sites[0]) ? PatientGroup.External : PatientGroup.Development;
        var estimate = PatientMetric.Compare(protocol.Task, model, rivals.ConvertAll(rival => Score(rival, sites).Scores));
        var factor = Estimate.GetVarianceFactor(protocol, group);
        return estimate is null ? null : (estimate with { VarianceFactor = factor }).WidenForFewPatients();
    }

    private static ScoredPatients Score(PredictionTable table, ImmutableArray<SiteId> sites) =>
        PredictionTable.Score([.. table.TestRows(ScopeNames.Pooled).Where(row => sites.Contains(row.Site))
            .Select(row => row with { Group = null })]);
}

/// <param name="Gain">The federated model's figure minus the rival's; null if it is unknown.</param>
internal sealed record RivalComparison(ArmId Rival, PatientScope Scope, Estimate? Gain);
