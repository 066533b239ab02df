namespace Lamella.EndToEnd.Tests;

/// <summary>A hospital revokes its approval while an update is on its way.</summary>
public class RevokedUploadTests
{
    /// <summary>A little more than a piece takes at 1000 bytes a second.</summary>
    private static readonly TimeSpan Piece = TimeSpan.FromSeconds(270);

    [Fact]
    public async Task No_further_piece_leaves_and_the_log_says_that_some_had()
    {
        using var study = SmallFederation.OfLargeModel();
        var time = new ManualTime();
        await using var federation = new NetworkFederation(study) { SiteTime = time };
        await federation.StartCoordinatorAsync();
        Directory.CreateDirectory(federation.PathOf("alpha"));
        OpenPolicy.Write(federation.PathOf("alpha", "policy.yaml"), "machine: {bandwidth: 1000}");
        await federation.BeginAsync();
        string inbox = federation.PathOf("alpha", "inbox"), incoming = CoordinatorFolder.Open(federation.PathOf("coordinator")).Incoming;
        await time.RunUntilAsync(() => Moved(inbox) > 0);
        while (Moved(incoming) == 0)
        {
            var before = Moved(inbox);
            time.Advance(Piece);

            // A wait that began just after this jump needs another, or it would last a whole piece in real time.
            var jumped = time.GetTimestamp();
            await time.RunUntilAsync(() => Moved(inbox) > before || Moved(incoming) > 0 || time.GetElapsedTime(jumped).TotalSeconds > 10);
        }

        var host = federation.HostOf("alpha");
        var name = ProtocolEncoding.Hash(study.Protocol);
        await host.RunAsync(agent =>
        {
            agent.Revoke(name, "Dr Test", "consent");
            return true;
        });
        time.Advance(Piece);
        var log = await File.ReadAllTextAsync(new SiteFolder(federation.PathOf("alpha")).EgressLog);
        Assert.Contains("withdrawn too late; it had begun to leave", log);
        Assert.DoesNotContain("before it left", log);
        time.Advance(20 * Piece);

        var left = Moved(incoming);
        Assert.InRange(left, 1, (study.Shape.Manifest.TotalCount * sizeof(float)) - 1);
        await time.RunUntilAsync(() => federation.Coordinator.State.Studies[name].Answers.Values.Any(a => a is ApprovalRevoked));
        Assert.Equal(left, Moved(incoming));
        var verdict = await host.CheckEgressAsync();
        Assert.Empty(verdict.Mismatches);
        Assert.NotEmpty(verdict.Notes);
    }

    private static long Moved(string folder) =>
        Directory.Exists(folder) ? new DirectoryInfo(folder).EnumerateFiles().Sum(f => f.Length) : 0;
}
