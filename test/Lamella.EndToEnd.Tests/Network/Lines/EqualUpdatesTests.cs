namespace Lamella.EndToEnd.Tests;

/// <summary>Sites whose updates are the same file, which only one of them needs to upload.</summary>
public class EqualUpdatesTests
{
    [Fact]
    public async Task A_site_whose_update_is_already_there_logs_that_no_byte_left_and_its_audit_agrees()
    {
        // Steps too small for float32 make equal updates; under a bandwidth limit they do not travel with their statement.
        using var study = new SmallFederation { Training = SmallFederation.Sgd(1, 1, rate: 1e-30) };
        await using var federation = new NetworkFederation(study);
        Directory.CreateDirectory(federation.PathOf("beta"));
        OpenPolicy.Write(federation.PathOf("beta", "policy.yaml"), "machine: {bandwidth: 100000000}");
        var beta = new SiteFolder(federation.PathOf("beta")) { IsPaused = true };
        var others = new List<UpdateSubmitted>();
        federation.OnEvent = e => others.AddRange(e is UpdateSubmitted update ? [update] : []);
        await federation.BeginAsync();
        await Eventually.HoldsAsync(() => others.Count == 2);

        beta.IsPaused = false;
        await federation.StopSiteAsync("beta");
        federation.StartSiteAlone("beta");
        Assert.Equal(RunStatus.Completed, (await federation.EndAsync()).Status);
        await federation.HostOf("beta").WhenAsync(agent => agent.Unsent.Count == 0);

        Assert.Empty((await federation.HostOf("beta").CheckEgressAsync()).Mismatches);
        var line = Assert.Single(EgressLog.Read(EgressLog.OpenText(beta.EgressLog)), l => l.Kind == EgressKinds.Update.Name);
        Assert.Contains((line.Sha256, line.Offset, line.Bytes), others.Take(2).Select(u => (u.Update, u.Bytes, 0L)));
    }
}
