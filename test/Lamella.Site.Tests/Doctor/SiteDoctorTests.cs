namespace Lamella.Site.Tests;

/// <summary>What the doctor says of a machine; of the way to the coordinator speak tests on sockets.</summary>
public sealed class SiteDoctorTests : FolderTests
{
    public static IEnumerable<ITheoryDataRow> Disks => new TheoryData<long, long, HealthVerdict>
    {
        { DiskCheck.GoodFreeBytes, 0, HealthVerdict.Pass },
        { DiskCheck.GoodFreeBytes - 1, 0, HealthVerdict.Warn },
        { DiskCheck.MinFreeBytes, 0, HealthVerdict.Warn },
        { DiskCheck.MinFreeBytes - 1, 0, HealthVerdict.Fail },
        { DiskCheck.GoodFreeBytes, DiskCheck.GoodFreeBytes + 1, HealthVerdict.Fail },
    };

    [Theory]
    [MemberData(nameof(Disks))]
    internal async Task Little_disk_is_told_also_beside_what_the_studies_need(long free, long needed, HealthVerdict verdict)
    {
        var found = await LookAsync(new DiskCheck(PathOf("not", "there", "yet"), _ => free, needed));
        Assert.Equal(verdict, found.Verdict);
        Assert.Equal(verdict == HealthVerdict.Pass, found.Remedy.Length == 0);
    }

    [Fact]
    public void Room_is_looked_for_where_a_folder_will_be() => Assert.True(DiskCheck.GetFreeBytes(PathOf("not", "there", "yet")) > 0);

    [Theory]
    [InlineData(1, 8_000_000_000, HealthVerdict.Warn)]
    [InlineData(2, 3_900_000_000, HealthVerdict.Warn)]
    [InlineData(2, 4_000_000_000, HealthVerdict.Pass)]
    internal async Task A_small_machine_is_told(int cores, long memory, HealthVerdict verdict) =>
        Assert.Equal(verdict, (await LookAsync(new MachineCheck(cores, memory))).Verdict);

    [Theory]
    [InlineData("", HealthVerdict.Fail, ErrorCodes.ConfinementMissing)]
    [InlineData("confinement: required", HealthVerdict.Fail, ErrorCodes.ConfinementMissing)]
    [InlineData("confinement: optional", HealthVerdict.Warn, "")]
    internal async Task A_machine_without_bubblewrap_fails_unless_the_policy_allows_it(string line, HealthVerdict verdict, string code)
    {
        await File.WriteAllTextAsync(
            PathOf("policy.yaml"), $"coordinators: []\nstudies: []\npurposes: []\napproval: {{names: [], accounts: []}}\n{line}\n");
        var found = await LookAsync(new SandboxCheck(
            () => WorkerSandbox.None("bwrap is not installed."),
            new SitePolicies(PathOf("policy.yaml"), "hub:1", TimeProvider.System).AllowsUnconfinedWork));
        Assert.Equal((verdict, code), (found.Verdict, found.Code));
        Assert.NotEmpty(found.Remedy);
    }

    [Fact]
    public async Task A_machine_without_the_slide_library_is_warned_with_its_code()
    {
        var found = await LookAsync(new SlideLibraryCheck(() => Task.FromResult(new SelfTest(null, null))));
        Assert.Equal((HealthVerdict.Warn, ErrorCodes.SlideLibraryMissing), (found.Verdict, found.Code));
        Assert.Equal(HealthVerdict.Pass,
            (await LookAsync(new SlideLibraryCheck(() => Task.FromResult(new SelfTest(null, "3.4.1"))))).Verdict);
    }

    [Fact]
    public async Task An_engine_that_does_not_load_is_a_fault_with_its_code()
    {
        Assert.Equal(HealthVerdict.Pass, (await LookAsync(new EngineCheck(() => Task.FromResult(new SelfTest(null, null))))).Verdict);
        var found = await LookAsync(new EngineCheck(() => Task.FromResult(new SelfTest("libtorch is missing", null))));
        Assert.Equal((HealthVerdict.Fail, ErrorCodes.EngineUnavailable), (found.Verdict, found.Code));
    }

    [Fact]
    public async Task A_policy_is_missing_faulty_empty_or_good()
    {
        var path = PathOf("policy.yaml");
        Assert.Equal(HealthVerdict.NotTried, (await LookAsync(new PolicyCheck(path, null))).Verdict);
        Assert.Equal(HealthVerdict.Fail, (await LookAsync(new PolicyCheck(path, "hub:1"))).Verdict);
        await File.WriteAllTextAsync(path, "coordinators: []\nstudies: []\npurposes: []\napproval: {names: [], accounts: []}\n");
        Assert.Equal(HealthVerdict.Warn, (await LookAsync(new PolicyCheck(path, "hub:1"))).Verdict);
        await File.AppendAllTextAsync(path, "smallestCel: 7\n");
        var faulty = await LookAsync(new PolicyCheck(path, "hub:1"));
        Assert.Equal((HealthVerdict.Fail, ErrorCodes.PolicyInvalid), (faulty.Verdict, faulty.Code));
        File.Delete(path);
        DefaultPolicy.WriteIfMissing(path, "hub:1");
        Assert.Equal(HealthVerdict.Pass, (await LookAsync(new PolicyCheck(path, "hub:1"))).Verdict);
    }

    [Theory]
    [InlineData("exact-totals")]
    [InlineData("feasibility")]
    [InlineData("tile-counts")]
    [InlineData("column-sums")]
    public async Task A_metric_that_only_the_starting_policy_has_gets_a_note(string metric)
    {
        var path = PathOf("policy.yaml");
        DefaultPolicy.WriteIfMissing(path, "hub:1");
        Assert.DoesNotContain("Note", (await LookAsync(new PolicyCheck(path, "hub:1"))).Found);
        await File.WriteAllTextAsync(path, (await File.ReadAllTextAsync(path)).Replace($", {metric}", ""));

        var found = await LookAsync(new PolicyCheck(path, "hub:1"));

        Assert.Equal(HealthVerdict.Pass, found.Verdict);
        Assert.EndsWith($"add to the policy's metrics: {metric}", found.Found);
    }

    [Fact]
    public async Task An_older_policy_gets_the_lines_that_give_it_every_limit_of_the_starting_policy()
    {
        const string Older = """
            coordinators: ["*"]
            studies: ["*"]
            purposes: ["*"]
            approval: {names: ["*"], accounts: ["*"]}
            metrics: [training-loss, holdout-loss, column-sums, test-metrics, analyses, exact-totals, feasibility]
            updates:
              minimumPatients: 10
            """;
        var path = PathOf("policy.yaml");
        await File.WriteAllTextAsync(path, Older);

        var found = await LookAsync(new PolicyCheck(path, "hub:1"));
        Assert.Equal(HealthVerdict.Warn, found.Verdict);
        await File.AppendAllTextAsync(path, found.Remedy[found.Remedy.IndexOf('\n')..]);

        var metrics = DefaultPolicy.Starting.Metrics.Remove(SiteMetrics.TileCounts);
        var expected = Protocols.StartingPolicy.Value with { MinOwnPatients = null, MaxEpsilon = null, Metrics = metrics };
        Assert.Equal(JsonSerializer.Serialize(expected),
            JsonSerializer.Serialize(Protocols.PolicyReader.ReadOrThrow(path)));
        Assert.Equal(HealthVerdict.Pass, (await LookAsync(new PolicyCheck(path, "hub:1"))).Verdict);
    }

    [Fact]
    public async Task Wrong_settings_are_one_fault_and_the_other_checks_run()
    {
        await File.WriteAllTextAsync(PathOf(SiteFolder.SettingsName), "{ \"clusters\": {} }");
        var checks = DoctorChecks.Of(Folder, "127.0.0.1:1", null, null, 0, _ => Task.FromResult<SiteStatus?>(null), TimeProvider.System);
        var found = await new SiteDoctor(TimeProvider.System, SiteDoctor.DefaultTimeout).RunAsync(checks, default);
        Assert.Equal(SettingsCheck.CheckName, Assert.Single(found, f => f.Verdict == HealthVerdict.Fail).Check);
        Assert.Contains(found, f => f is { Check: "disk", Verdict: not HealthVerdict.NotTried });
        Assert.Contains(found, f => f is { Check: "name", Verdict: HealthVerdict.NotTried });
    }

    [Fact]
    public async Task A_folder_without_a_site_is_neither_created_nor_closed()
    {
        var shared = Directory.CreateDirectory(PathOf("shared"));
        var mode = shared.UnixFileMode;
        foreach (var place in (string[])[shared.FullName, PathOf("mistyped")])
        {
            var checks = DoctorChecks.Of(place, null, null, null, 0, _ => Task.FromResult<SiteStatus?>(null), TimeProvider.System);
            await LookAsync(checks.OfType<JobsCheck>().Single());
        }

        shared.Refresh();
        Assert.Equal(mode, shared.UnixFileMode);
        Assert.False(Path.Exists(PathOf("mistyped")));
    }

    [Fact]
    public async Task A_site_that_has_not_joined_has_no_key_to_look_at() =>
        Assert.Equal(HealthVerdict.NotTried, (await LookAsync(new KeyCheck(PathOf("identity"), TimeProvider.System))).Verdict);

    [Fact]
    public async Task What_comes_after_a_fault_is_not_tried_and_what_hangs_ends_in_time()
    {
        var time = new ManualTime();
        var hanging = new Hanging();
        var looking = new SiteDoctor(time, TimeSpan.FromSeconds(15)).RunAsync([new Good("first", null), hanging,
            new Good("second", "hangs"), new Good("third", "second")], default);
        await hanging.Begun.Task.WaitAsync(Eventually.Longest);
        time.Advance(TimeSpan.FromSeconds(14));
        Assert.False(looking.IsCompleted);

        // The limit's timer is made after the check has begun.
        while (!looking.IsCompleted)
        {
            time.Advance(TimeSpan.FromSeconds(15));
            await Task.Yield();
        }

        var findings = await looking;
        Assert.Equal([HealthVerdict.Pass, HealthVerdict.Fail, HealthVerdict.NotTried, HealthVerdict.NotTried],
            findings.Select(f => f.Verdict));
        Assert.Contains("within 15 seconds", findings[1].Found);
    }

    [Fact]
    public void The_ticket_is_one_page_and_names_what_a_firewall_asks_for()
    {
        var ticket = FirewallTicket.Of("reader1", "hub.example.org:7443", "proxy.example.org:3128", [EgressStudy.Protocol]);
        var lines = ticket.Split('\n');
        Assert.True(lines.Length <= 60 && lines.All(l => l.TrimEnd('\r').Length <= 80), ticket);
        Assert.All(
            ["reader1", "hub.example.org, port 7443", "outbound only", "TLS 1.3", "ALPN h2", "CONNECT hub.example.org:7443",
                "proxy.example.org:3128", "TLS inspection", "ping every 12 seconds", "egress "],
            words => Assert.Contains(words, OneLine(ticket)));
        Assert.DoesNotContain(" example ", OneLine(ticket));
        Assert.Contains(" example ", OneLine(FirewallTicket.Of("reader1", "hub.example.org:7443", null, [])));
    }

    private static string OneLine(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static async Task<HealthFinding> LookAsync(IDoctorCheck check) =>
        Assert.Single(
            await new SiteDoctor(TimeProvider.System, SiteDoctor.DefaultTimeout).RunAsync([check], default));

    private sealed class Hanging : IDoctorCheck
    {
        public TaskCompletionSource Begun { get; } = new();

        public string Name => "hangs";

        public string? Prerequisite => null;

        public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
        {
            Begun.SetResult();
            await Task.Delay(Timeout.Infinite, CancellationToken.None);
            throw new InvalidOperationException("It never comes here.");
        }
    }

    private sealed class Good(string name, string? after) : IDoctorCheck
    {
        public string Name => name;

        public string? Prerequisite => after;

        public Task<HealthFinding> RunAsync(CancellationToken cancellation) =>
            Task.FromResult(new HealthFinding(name, HealthVerdict.Pass, "good"));
    }
}
