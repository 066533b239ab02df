using System.Net;
using System.Net.Sockets;
using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>What the gate does not let out: no connection is tried, and the log has the refusal.</summary>
public sealed class EgressGateTests : FolderTests
{
    private const int Approved = 1000;
    private readonly TcpListener coordinator = new(IPAddress.Loopback, 0);
    private readonly LedgerBuilder ledger = new("test", Me, Other);
    private readonly string study;

    public EgressGateTests()
    {
        coordinator.Start();
        study = ProtocolEncoding.Hash(Protocol);
        ledger.Append(new StudyProposed(
            study, System.Text.Encoding.UTF8.GetString(ProtocolEncoding.Encode(Protocol)), "research", SiteMetrics.AskedBy(Protocol),
            "Dr Study"));
        ledger.Append(new RunQueued(Run, "Dr Study"));
    }

    private string Address => $"127.0.0.1:{((IPEndPoint)coordinator.LocalEndpoint).Port}";

    public override void Dispose()
    {
        coordinator.Dispose();
        base.Dispose();
    }

    [Fact]
    public async Task An_update_of_a_study_that_was_not_approved_does_not_leave() =>
        await RefusedAsync(Update(), "this site ");

    [Fact]
    public async Task An_update_does_not_leave_after_the_approval_was_revoked()
    {
        Approve(SiteMetrics.AskedBy(Protocol));
        ledger.AppendStatement(Me, (number, seen) => new ApprovalRevoked(Me, number, seen, study, "Dr North", "a patient objected"));
        await RefusedAsync(Update(), "this site ");
    }

    [Fact]
    public async Task An_update_of_a_run_that_nobody_asked_for_does_not_leave()
    {
        Approve(SiteMetrics.AskedBy(Protocol));
        await RefusedAsync(Update() with { Run = Run with { Seed = 99 } }, "unknown");
    }

    [Theory]
    [InlineData(Approved + 1)]
    [InlineData(0)]
    public async Task A_number_of_patients_beyond_what_was_approved_does_not_leave(long samples)
    {
        Approve(SiteMetrics.AskedBy(Protocol));
        await RefusedAsync(Update() with { Samples = samples }, "training patients");
    }

    [Fact]
    public async Task A_figure_that_was_not_approved_does_not_leave()
    {
        Approve([]);
        await RefusedAsync(Update() with { Loss = 0.5 }, "training loss");
        await RefusedAsync(Update() with { HoldoutLoss = 0.5, HoldoutSamples = 5 }, "validation loss");
    }

    [Fact]
    public async Task A_file_of_another_length_than_announced_does_not_leave()
    {
        Approve([]);
        await RefusedAsync(Update() with { Bytes = 65 }, "65");
    }

    [Fact]
    public async Task A_file_that_is_not_as_long_as_the_model_of_the_study_does_not_leave()
    {
        Approve([]);
        await RefusedAsync(Update() with { Bytes = 2 << 20 }, "not a masked file", new byte[2 << 20]);
    }

    [Fact]
    public async Task An_update_as_the_worker_wrote_it_does_not_leave()
    {
        Approve([]);
        var format = Protocol.Plan[Run.Strategy].Format;
        using var file = new MemoryStream();
        format.Write(file, new float[format.Count]);
        await RefusedAsync(Update() with { Bytes = file.Length }, "not a masked file", file.ToArray());
    }

    [Fact]
    public async Task What_cannot_be_written_down_does_not_leave()
    {
        using var disk = new SmallDisk(kilobytes: 64);
        Directory.CreateDirectory(disk.Folder);
        using var log = new EgressLog(Path.Combine(disk.Folder, "egress.log"), TimeProvider.System);
        disk.Fill();
        var code = JoinCode.Create(Address, Me, new byte[32]);
        await Assert.ThrowsCodeAsync(ErrorCodes.DiskFull,
            () => EgressGate.JoinAsync(code, PathOf("identity"), log, null, default));
        Assert.False(coordinator.Pending());
    }

    [Fact]
    public void Every_kind_has_a_name_of_its_own_and_a_bound()
    {
        Assert.Equal(EgressKinds.All.Length, EgressKinds.All.Select(k => k.Name).Distinct().Count());
        Assert.All(EgressKinds.All, k => Assert.True(k.MaxBytes > 0 && (k == EgressKinds.Update || k.MaxBytes <= 256 << 10)));
    }

    private static UpdateSubmitted Update() =>
        new(Me, 2, new Head(-1, LedgerHash.Zero), Run, 1, LedgerBuilder.CreateBlobName("base"), Blob, 64, 80, 0, 10, null, null, 0, 64);

    private void Approve(ImmutableArray<string> metrics) => ledger.AppendStatement(
        Me,
        (number, seen) => new StudyApproved(Me, number, seen, study, "research", metrics, "Dr North", "data steward", null, 1, Approved));

    private async Task RefusedAsync(UpdateSubmitted update, string why, byte[]? content = null)
    {
        var clock = new ManualTime(DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time));
        using var identity = Identity(clock.GetUtcNow());
        using var log = new EgressLog(PathOf("egress.log"), clock);
        if (!File.Exists(PathOf("policy.yaml")))
            OpenPolicy.Write(PathOf("policy.yaml"));
        using var gate = new EgressGate(identity, log, new SitePolicies(PathOf("policy.yaml"), Address, clock), clock, null);
        gate.UpdateApprovals(ledger.State);
        var path = PathOf("update");
        await File.WriteAllBytesAsync(path, content ?? new byte[64]);

        await Assert.ThrowsCodeAsync(ErrorCodes.EgressRefused, () => gate.UploadAsync(update, path, default)
            .WaitAsync(Eventually.Longest));
        var line = EgressLog.Read(EgressLog.OpenText(PathOf("egress.log"))).Last();
        Assert.Equal((EgressRecord.BlockedPrefix + "update", 0L), (line.Kind, line.Bytes));
        Assert.Contains(why, line.About);
        Assert.False(coordinator.Pending());
    }

    private SiteIdentity Identity(DateTimeOffset now)
    {
        using var authority = CertificateAuthority.Create("test", now);
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = authority.IssueSite(SigningRequest.Make(key, Me.Value), Me, now, TimeSpan.FromDays(1));
        return SiteIdentity.Save(PathOf("identity"), key, certificate, authority.Certificate, Address, "ledger key");
    }
}
