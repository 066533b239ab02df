namespace Lamella.EndToEnd.Tests;

/// <summary>An update that the coordinator already has needs no upload.</summary>
public class EqualUpdatesTests
{
    [Fact]
    public async Task A_site_whose_update_is_already_there_logs_that_no_byte_left_and_its_audit_agrees()
    {
        // A hospital that trains alone has nobody to mask with, so it makes the same file in every federation.
        using var study = new SmallFederation
        {
            Hospitals = [("beta", SmallFederation.Patients("beta", 10))],
            Training = SmallFederation.Sgd(1, 1),
        };
        var update = await MakeUpdateAsync(study);
        await using var federation = new NetworkFederation(study);
        await federation.StartCoordinatorAsync();
        using var writer = new FileBlobStore(CoordinatorFolder.Open(federation.PathOf("coordinator")).Blobs).Create();
        writer.Write(update);
        var sha256 = writer.Commit();

        // Under a bandwidth limit, an update does not travel with its statement.
        var beta = new SiteFolder(Directory.CreateDirectory(federation.PathOf("beta")).FullName);
        OpenPolicy.Write(beta.Policy, "machine: {bandwidth: 100000000}");
        await federation.BeginAsync();
        Assert.Equal(RunStatus.Completed, (await federation.EndAsync()).Status);
        await federation.HostOf("beta").WhenAsync(agent => agent.Unsent.Count == 0);

        Assert.Empty((await federation.HostOf("beta").CheckEgressAsync()).Mismatches);
        var line = Assert.Single(EgressLog.Read(EgressLog.OpenText(beta.EgressLog)), l => l.Kind == EgressKinds.Update.Name);
        Assert.Equal((sha256, update.Length, 0L), (line.Sha256, line.Offset, line.Bytes));
    }

    private static async Task<byte[]> MakeUpdateAsync(SmallFederation study)
    {
        await using var federation = new NetworkFederation(study);
        var sha256 = "";
        federation.OnEvent = e => sha256 = (e as UpdateSubmitted)?.Update ?? sha256;
        await federation.BeginAsync();
        await federation.EndAsync();
        return await File.ReadAllBytesAsync(new UpdateStore(new SiteFolder(federation.PathOf("beta"))).Find(study.RunId, sha256)!);
    }
}
