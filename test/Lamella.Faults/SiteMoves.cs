namespace Lamella.Faults;

/// <summary>Replaces, revokes and clones the sites of a simulated federation.</summary>
internal static class SiteMoves
{
    public static ImmutableArray<FaultKind> Kinds { get; } = [FaultKind.SiteReplaced, FaultKind.SiteRevoked, FaultKind.SiteCloned];

    /// <summary>Adds moves to half of the scenarios, at most one for each site.</summary>
    public static FaultScenario AddTo(FaultScenario scenario)
    {
        var random = new RandomStream(scenario.Seed, "", "site-moves", 0);
        var moves = Enumerable.Range(0, Math.Max(0, random.NextInt(4) - 1)).Select(_ => new PlannedFault(
                Kinds[random.NextInt(Kinds.Length)], scenario.Sites.Keys.ElementAt(random.NextInt(scenario.Sites.Count)),
                TimeSpan.FromSeconds(random.NextInt(600)), TimeSpan.FromSeconds(10 + random.NextInt(500)), random.NextInt(40)))
            .DistinctBy(move => move.Site).ToList();
        return scenario with
        {
            Faults = [.. scenario.Faults.Concat(moves).OrderBy(f => f.At)],
            FaultsEnd = moves.Select(f => f.At + f.For + TimeSpan.FromMinutes(10)).Append(scenario.FaultsEnd).Max(),
        };
    }

    /// <summary>Stops a site, and later admits its new key. It cannot connect before.</summary>
    public static void Replace(SimulatedFederation federation, SiteNode site, PlannedFault fault)
    {
        site.Leave();
        var key = SimulatedSignatures.SignerOf($"{site.Site} at {fault.At}");
        federation.Time.After(fault.For, () => federation.Coordinator.RequestUntilDone(
            state => state.Sites.GetValueOrDefault(site.Site)?.PublicKey == key.PublicKey,
            c => c.Enrol(site.Site, key.PublicKey),
            () =>
            {
                if (fault.Step % 2 == 0)
                    new DiskImage(new SimulatedDisk()).CopyTo(site.Disk, keepsMasks: false);
                site.Disk.Outbox = [.. site.Disk.Outbox.Select(s => SignedStatement.Sign(s.Statement, key))];
                site.Return(key);
            }));
    }

    public static void Revoke(SimulatedFederation federation, SiteNode site) => federation.Coordinator.RequestUntilDone(
        state => state.Sites.GetValueOrDefault(site.Site) is { IsRemoved: true },
        c => { if (c.State.Sites.ContainsKey(site.Site)) c.Remove(site.Site, "contract ended"); }, site.Leave);

    /// <summary>
    /// Copies a site's disk. The coordinator serves one machine at a time, so the copy acts only while the original has no connection.
    /// The original returns with its own mask keys, and knows nothing of what the copy has signed.
    /// </summary>
    public static void Clone(SimulatedFederation federation, SiteNode site, PlannedFault fault)
    {
        var copy = new DiskImage(site.Disk);
        federation.Time.After(fault.For / 4, () =>
        {
            site.Kill();
            var original = new DiskImage(site.Disk);
            copy.CopyTo(site.Disk, keepsMasks: false);
            federation.Time.After(fault.For * 3 / 4, () =>
            {
                federation.Log.Write($"the original of {site.Site} returns");
                site.Kill();
                original.CopyTo(site.Disk, keepsMasks: true);
            });
        });
    }
}
