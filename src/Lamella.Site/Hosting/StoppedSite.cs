namespace Lamella.Site;

/// <summary>
/// Provides the agent of a stopped site, so that people can reject, revoke or purge studies. Its statements are signed and stored; they
/// take effect at the next start and are sent then. Nothing is connected and no work starts.
/// </summary>
internal sealed class StoppedSite : ISiteAccess, ICoordinatorConnection, IDisposable
{
    private readonly Lazy<SiteStores> stores;
    private readonly Lazy<SiteAgent> agent;

    /// <summary>Opens ledger and outbox only when they are needed; commands for cohorts need neither.</summary>
    public StoppedSite(SiteFolder folder, SiteIdentity identity, SitePolicies policies, TimeProvider time)
    {
        stores = new Lazy<SiteStores>(() => new SiteStores(folder, time));
        agent = new Lazy<SiteAgent>(() => new SiteAgent(new SiteAgentDependencies
        {
            Site = identity.Site,
            Signer = EcdsaP256.SignerOf(identity.Key),
            Coordinator = new LedgerOwner(EcdsaP256.SchemeName, identity.LedgerKey),
            LedgerStore = stores.Value.Ledger,
            Outbox = new FileOutbox(folder.Outbox),
            Policy = policies,
            Connection = this,
            Time = time,
        })
        {
            IsPaused = true,
        });
    }

    /// <exception cref="LamellaException">The site is running (<see cref="ErrorCodes.AlreadyRunning"/>), or its folder is
    /// unusable.</exception>
    public Task<T> RunAsync<T>(Func<SiteAgent, T> action) => Task.FromResult(action(agent.Value));

    public Task WhenIdleAsync(string study) => Task.CompletedTask;

    public void Send(SiteReport report)
    {
    }

    public void Send(SignedStatement statement)
    {
    }

    public void OnWithdrawn(SignedStatement statement) => stores.Value.EgressLog.AppendWithdrawal(statement.Statement);

    public void Dispose()
    {
        if (stores.IsValueCreated)
            stores.Value.Dispose();
    }
}
