namespace Lamella.Simulation;

/// <summary>Refuses a simulated study that a coordinator, or a hospital with a given policy, would refuse.</summary>
internal static class SimulatedApprovals
{
    /// <param name="seeds">The seeds to run.</param>
    /// <exception cref="LamellaException">The study would not be proposed, or not be approved.</exception>
    public static void Require(Study study, IEnumerable<ulong> seeds, SitePolicy policy)
    {
        var protocol = study.Protocol;
        if (Capability.Refused(protocol).FirstOrDefault() is { } simulated)
            throw new LamellaException(ErrorCodes.UsageWrong, simulated.Reason, $"Simulate it without --policy. {simulated.Remedy}");
        Refuse("Every hospital's", [.. PolicyLimits.OfProtocol(policy, protocol), .. seeds.Except(protocol.Seeds).Select(seed =>
            new PolicyObjection($"the seed {seed} is not in the protocol", "Add it to 'seeds', or simulate into an empty folder."))]);
        foreach (var site in protocol.Sites)
        {
            var source = study.Sites[site.Id];
            var loader = new SiteDataLoader(protocol, site, source);
            var trained = protocol.Seeds.Min(seed => loader.GetReportedCounts(loader.ReadCohort(seed)).Train);

            // As in a review, the attack draws publicly.
            var leak = UpdateAttack.TryMeasure(protocol, site, source with { Secret = null });
            Refuse($"{site.Id}: this hospital's", [.. PolicyLimits.OfHospital(policy, protocol, site.Id, trained, leak?.Rebuilt)]);
        }
    }

    private static void Refuse(string whose, List<PolicyObjection> objections)
    {
        if (objections.Count > 0)
            throw new LamellaException(ErrorCodes.PolicyRefused,
                $"{whose} policy forbids the approval: {string.Join("; ", objections.Select(o => o.Reason).Distinct())}.",
                string.Join(" ", objections.Select(o => o.Remedy).Distinct()));
    }
}
