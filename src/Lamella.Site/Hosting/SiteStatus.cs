namespace Lamella.Site;

/// <summary>Describes a site to its administrators.</summary>
internal sealed record SiteStatus
{
    public required string Site { get; init; }

    /// <summary>Gets the coordinator's address, host:port.</summary>
    public required string Address { get; init; }

    /// <summary>Gets the name of the federation; empty before the ledger has arrived.</summary>
    public required string Federation { get; init; }

    /// <summary>Gets the six words that identify the site's key.</summary>
    public required string Words { get; init; }

    /// <summary>Gets until when the certificate is valid; the site renews it after half of its time.</summary>
    public required DateTimeOffset CertificateUntil { get; init; }

    public required bool IsConnected { get; init; }

    /// <summary>Gets why the site is not connected; null while it is.</summary>
    public string? WhyDown { get; init; }

    /// <summary>Gets why the site accepts no more entries of the ledger; null while it does.</summary>
    public string? Stopped { get; init; }

    /// <summary>Gets an error of the site's work that is not solved yet, or else the last rejected statement; null for none.</summary>
    public string? LastFault { get; init; }

    /// <summary>Gets the results of the health checks; see <see cref="SiteHealth"/>.</summary>
    public required IReadOnlyList<HealthFinding> Health { get; init; }

    /// <summary>Gets whether new work is paused.</summary>
    public required bool IsPaused { get; init; }

    /// <summary>Describes where training runs, and how it is isolated.</summary>
    public required string Worker { get; init; }

    /// <summary>Gets the current work; null for none.</summary>
    public required string? Work { get; init; }

    /// <summary>Gets the number of statements that are not in the ledger yet.</summary>
    public required int Unsent { get; init; }

    /// <summary>Gets the number of entries in the site's copy of the ledger.</summary>
    public required long Entries { get; init; }

    /// <summary>Gets the studies with this site.</summary>
    public required IReadOnlyList<SiteStudy> Studies { get; init; }

    internal IEnumerable<NamedStudy> ListNames() => Studies.Select(s => new NamedStudy(s.Name, s.Study, s.Status));

    /// <summary>Gets the word that finds a study in a command.</summary>
    internal string GetArgument(SiteStudy study) => StudyNames.GetArgument(ListNames(), study.Name, study.Study);

    internal static SiteStatus Of(SiteComponents site, SiteHost host, SiteAgent agent, TimeSpan? clockAhead)
    {
        var (identity, now) = (site.Identity, site.Time.GetUtcNow());
        return new SiteStatus
        {
            Site = identity.Site.Value,
            Address = identity.Address,
            Federation = agent.View.Federation,
            Words = identity.Words,
            CertificateUntil = identity.Certificate.NotAfter.ToUniversalTime(),
            IsConnected = host.IsConnected,
            WhyDown = host.IsConnected ? null : Describe(host.Disconnection) ?? "The site is connecting.",
            Stopped = Describe(agent.StopReason),
            LastFault = Describe(SiteFaults.Kinds.Select(kind => host.Faults.Open.GetValueOrDefault(kind)).Append(agent.LastRejection)
                .FirstOrDefault(fault => fault is not null)),
            Health = SiteHealth.Of(site, host, agent, clockAhead),
            IsPaused = agent.IsPaused,
            Worker = site.Worker.Description,
            Work = WorkOf(agent, site.Worker),
            Unsent = agent.Unsent.Count,
            Entries = agent.Head.Index + 1,
            Studies = [.. SiteStudy.List(agent.View, identity.Site).Select(s => SiteStudy.Of(site, agent, s, now))],
        };
    }

    internal static string? WorkOf(SiteAgent agent, SiteWorker worker) => agent.Current is { } c
        ? $"{agent.View.StudyOf(c.Order.Run).Protocol.Study}: {Readable.Run(c.Order.Run)}, round {c.Order.Round}"
            + (c.Steps > 0 ? $", step {c.Step} of {c.Steps}" : "")
            + $"{(worker.QueueState is { } state ? $"; its job on the cluster: {state}" : "")}"
        : null;

    /// <summary>Describes an error. The text of an unexpected exception is left out, because it might contain data.</summary>
    private static string? Describe(Exception? fault) =>
        fault is LamellaException known ? $"{known.Code}: {known.Fault} {known.Remedy}" : fault?.GetType().Name;
}
