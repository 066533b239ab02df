namespace Lamella.Faults.Tests;

/// <summary>Creates named scenarios that end soon after their faults.</summary>
internal static class MaskedPlays
{
    /// <summary>Creates a network's study at four sites.</summary>
    public static FaultScenario Network(int quorum, params PlannedFault[] faults) => Of(Played.Study("study", 4, quorum), faults);

    /// <summary>Creates a blurred regression at three sites: a round of sums for scaling, one of counts, and two of gradients.</summary>
    public static FaultScenario Regression(params PlannedFault[] faults)
    {
        var study = Played.Study("study", 2, 3);
        var inputs = study.Inputs with { Standardise = Standardisation.Federated };
        study = study with { Sites = study.Sites[..3], Inputs = inputs, Strategies = [new LbfgsSpec { Name = "regression" }] };
        var scenario = Of(study, faults);
        return scenario with { Sites = scenario.Sites.Remove(Played.Site('d')) };
    }

    public static PlannedFault Fault(FaultKind kind, SiteId site, int atSeconds, int forMinutes) =>
        new(kind, site, TimeSpan.FromSeconds(atSeconds), TimeSpan.FromMinutes(forMinutes), 0);

    private static FaultScenario Of(StudyProtocol study, PlannedFault[] faults) => Played.Of([study], faults) with
    {
        FaultsEnd = TimeSpan.FromMinutes(10) + faults.Select(f => f.At + f.For).DefaultIfEmpty().Max(),
        Settle = TimeSpan.FromMinutes(5),
    };
}
