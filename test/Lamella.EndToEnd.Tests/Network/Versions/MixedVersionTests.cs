namespace Lamella.EndToEnd.Tests;

/// <summary>Sites of several releases beside a new coordinator: nothing enters the ledger that would stop one of them.</summary>
public sealed class MixedVersionTests : IAsyncDisposable
{
    private static readonly ProtocolVersion Unreported = new(1, 1, "0.1.0"), OneBehind = new(1, 1, "0.1.9") { LedgerFormat = 2 };
    private readonly NetworkFederation federation = new();

    private string Folder => federation.PathOf("coordinator");

    [Fact]
    public async Task A_proposal_waits_for_a_site_of_the_first_release_also_offline_and_after_a_restart()
    {
        await federation.StartAsync("alpha");
        await StartAsync("beta", Unreported);
        var head = federation.Coordinator.State.Head;

        var held = await HeldBackAsync(Study(3, "alpha"));
        Assert.Contains("ledger format 3 (split.validationShare), and may stop these sites: beta (Lamella 0.1.0).", held.Fault);
        Assert.Equal(head, federation.Coordinator.State.Head);
        Assert.StartsWith("LML9090 Outdated: beta (Lamella 0.1.0).", (await HealthAsync("versions")).Describe());
        await ProposeAsync(Study(1, "alpha", "beta"));

        await federation.StopSiteAsync("alpha");
        await federation.StopSiteAsync("beta");
        await federation.StopCoordinatorAsync();
        await federation.StartCoordinatorAsync();
        Assert.Equal(held.Fault, (await HeldBackAsync(Study(3, "alpha"))).Fault);

        await StartAsync("beta", ProtocolVersion.Current);
        await ProposeAsync(Study(3, "alpha"));
        Assert.Equal(HealthVerdict.Pass, (await HealthAsync("versions")).Verdict);
    }

    [Fact]
    public async Task Sites_that_were_just_admitted_or_are_revoked_hold_nothing_back()
    {
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("alpha")).Dispose();
        await StartAsync("beta", Unreported);
        await federation.Coordinator.RevokeAsync(new SiteId("beta"), "lost");

        await ProposeAsync(Study(3, "alpha", "gamma"));

        Assert.Single(federation.Coordinator.State.Studies);
    }

    [Fact]
    public async Task The_remedy_lets_the_later_build_of_the_first_release_run_its_studies_and_no_newer_ones()
    {
        await federation.StartCoordinatorAsync();
        await StartAsync("alpha", Unreported);

        var command = (await HeldBackAsync(Study(2, "alpha"))).Remedy.Split("./lamella ")[^1].Split(' ');
        Assert.Equal(0, (await LamellaCommand.RunAsync(command)).Exit);
        await federation.StopSiteAsync("alpha");
        await StartAsync("alpha", Unreported);

        await ProposeAsync(Study(2, "alpha"));
        Assert.DoesNotContain("assume-format", (await HeldBackAsync(Study(3, "alpha"))).Remedy);
        Assert.StartsWith(ErrorCodes.UsageWrong, (await LamellaCommand.RunAsync([.. command[..^1], "3"])).Errors);
    }

    [Fact]
    public async Task A_format_that_the_ledger_already_contains_needs_no_assumption()
    {
        await federation.StartCoordinatorAsync();
        await ProposeAsync(Study(2, "gamma"));
        await StartAsync("alpha", Unreported);

        await ProposeAsync(Study(2, "alpha"));

        Assert.Equal(2, federation.Coordinator.State.Studies.Count);
        var newer = Study(3, "alpha") with { Strategies = Study(2, "alpha").Strategies };
        Assert.Contains("(split.validationShare)", (await HeldBackAsync(newer)).Fault);
    }

    [Fact]
    public async Task A_site_that_reports_an_older_format_holds_back_only_its_own_studies_and_says_that_it_is_outdated()
    {
        await federation.StartAsync("alpha");
        await StartAsync("beta", OneBehind);

        await ProposeAsync(Study(3, "alpha"));

        Assert.Contains("beta (Lamella 0.1.9, ledger format 2)", (await HeldBackAsync(Study(3, "alpha", "beta"))).Fault);
        Assert.Equal(ErrorCodes.SiteOutdated, (await federation.HostOf("beta").GetStatusAsync()).Of("version").Code);
        Assert.Equal(HealthVerdict.Pass, (await federation.HostOf("alpha").GetStatusAsync()).Of("version").Verdict);
        Assert.StartsWith(ErrorCodes.RequestRefused,
            (await LamellaCommand.RunAsync("coordinator", "assume-format", Folder, "beta", "2")).Errors);
    }

    [Fact]
    public async Task A_request_for_a_change_that_a_partner_cannot_read_holds_back_no_later_answer()
    {
        await federation.StartAsync("alpha");
        await StartAsync("beta", OneBehind);
        await ProposeAsync(Study(2, "alpha", "beta"));
        var alpha = federation.HostOf("alpha");
        var study = federation.Coordinator.State.Studies.Keys.Single();
        await Eventually.HoldsAsync(async () => (await alpha.GetStatusAsync()).Studies.Count == 1);

        await alpha.RunAsync(agent =>
        {
            agent.RequestChange(study, "Steward", "Add noise.");
            agent.Reject(study, "Steward", "No noise.");
            return true;
        });

        await Eventually.HoldsAsync(() => federation.Coordinator.State.Studies[study].Answers.Count == 1);
        Assert.Contains("another hospital must upgrade", (await alpha.GetStatusAsync()).Of("statements").Found);
    }

    [Fact]
    public async Task A_site_that_the_ledger_would_stop_is_told_to_upgrade_and_receives_no_entry()
    {
        await federation.StartCoordinatorAsync();
        using var identity = await federation.IdentityOfAsync("beta");
        await ProposeAsync(Study(3, "alpha"));
        federation.SitesSpeak = Unreported;
        federation.StartSiteAlone("beta");

        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.StartsWith("LML9004: The program of beta (Lamella 0.1.0) cannot read this federation's ledger", status.WhyDown);
        Assert.Equal((0, null), (status.Entries, status.Stopped));

        // The same holds for a site that joined before the proposal and is admitted after it.
        await federation.Coordinator.RevokeAsync(identity.Site, "old");
        var refused = await Assert.ThrowsAsync<LamellaException>(
            () => AskAsync(c => c.Enrol(identity.Site, c.State.Sites[identity.Site].PublicKey)));
        Assert.Equal(ErrorCodes.VersionRefused, refused.Code);
    }

    [Fact]
    public async Task A_refused_join_does_not_wait_for_admission()
    {
        await federation.StartCoordinatorAsync();
        await ProposeAsync(Study(3, "alpha"));
        var code = JoinCode.Parse(federation.Coordinator.Invite(new SiteId("beta")).Code);
        using var channel = CoordinatorChannel.Of(code);
        using var key = SiteKeyFile.OpenOrMake(federation.PathOf("key"));

        await Assert.ThrowsAsync<Grpc.Core.RpcException>(async () => await new Transport.Wire.Enrolment.EnrolmentClient(channel.Channel)
            .JoinAsync(new()
            {
                Lowest = 1,
                Highest = 1,
                Program = "0.1.0",
                Site = "beta",
                Secret = Google.Protobuf.ByteString.CopyFrom(code.Secret),
                Request = Google.Protobuf.ByteString.CopyFrom(SigningRequest.Make(key, "beta")),
            }));

        Assert.Empty((await federation.Coordinator.ShowAsync()).Waiting);
        Assert.Matches("^LML9004 Refused when joining.*beta.*upgrade", (await HealthAsync("versions")).Describe());
    }

    [Fact]
    public async Task The_coordinator_names_a_connected_site_whose_copy_no_longer_grows()
    {
        var time = new ManualTime();
        await using var watched = new NetworkFederation { Time = time };
        await watched.StartCoordinatorAsync();
        using var identity = await watched.IdentityOfAsync("beta");
        using var line = await RawLine.OpenAsync(identity, Head.Empty);
        await Eventually.HoldsAsync(() => watched.Coordinator.Connected.Count == 1);

        HealthFinding? found = null;
        await Eventually.HoldsAsync(async () =>
        {
            await line.ReportAsync(new SiteReport(identity.Site, Head.Empty, null));
            time.Advance(TimeSpan.FromMinutes(1));
            found = (await watched.Coordinator.ShowAsync()).Health.Single(f => f.Check == "copies");
            return found.Verdict == HealthVerdict.Warn;
        });

        Assert.StartsWith("LML9091 Stopped accepting the ledger: beta", found!.Describe());
    }

    [Fact]
    public async Task A_sites_status_has_the_keys_of_the_first_release()
    {
        await federation.StartAsync("alpha");
        var working = await federation.HostOf("alpha").GetStatusAsync();
        Assert.Equal((null, null, null), (working.WhyDown, working.Stopped, working.LastFault));

        federation.HostOf("alpha").Faults.Report(SiteFaults.Worker, new LamellaException(ErrorCodes.WorkerDied, "It died.", "Wait."));

        Assert.Equal($"{ErrorCodes.WorkerDied}: It died. Wait.", (await federation.HostOf("alpha").GetStatusAsync()).LastFault);
    }

    [Fact]
    public async Task A_command_that_cannot_read_the_running_programs_answer_asks_for_a_restart()
    {
        await federation.StartCoordinatorAsync();
        using var client = CoordinatorVerb.CreateClient(Folder);

        var fault = await Assert.ThrowsAsync<LamellaException>(() => client.GetAsync<SiteStatus>("status", CancellationToken.None));

        Assert.StartsWith("Restart it", fault.Remedy);
    }

    public ValueTask DisposeAsync() => federation.DisposeAsync();

    private static StudyProtocol Study(int format, params string[] sites)
    {
        var plain = SampleStudy.Of("mixed", sites.Select(s => new SiteId(s)));
        return format switch
        {
            1 => plain,
            2 => plain with { Strategies = [new LbfgsSpec { Name = "fit" }] },
            _ => plain with { Split = new ColumnSplit { ValidationShare = 0.2 } },
        };
    }

    private async Task StartAsync(string site, ProtocolVersion versions)
    {
        federation.SitesSpeak = versions;
        await federation.StartSiteAsync(site);
        await federation.UntilUpAsync(site);
    }

    private Task<bool> AskAsync(Action<FederationCoordinator> act) => federation.Coordinator.AskAsync(c =>
    {
        act(c);
        return true;
    });

    private Task<bool> ProposeAsync(StudyProtocol protocol) => AskAsync(c => c.Propose(protocol, "test", "test"));

    private async Task<LamellaException> HeldBackAsync(StudyProtocol protocol)
    {
        var fault = await Assert.ThrowsAsync<LamellaException>(() => ProposeAsync(protocol));
        Assert.Equal(ErrorCodes.SiteOutdated, fault.Code);
        return fault;
    }

    private async Task<HealthFinding> HealthAsync(string check) =>
        (await federation.Coordinator.ShowAsync()).Health.Single(f => f.Check == check);
}
