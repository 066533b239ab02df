namespace Lamella.EndToEnd.Tests;

/// <summary>Hospitals test each other's own models, or in a private study each its own.</summary>
[Trait("Tier", "long")]
public sealed class OwnModelTests : DraftTests
{
    private const string Send = SiteApproveVerb.OwnModelOption;

    /// <summary>The seed's remainder by 4 is the task. h2 keeps its model, h3 is too small for that choice, and h4 only tests.</summary>
    [Theory]
    [InlineData(4, false)]
    [InlineData(2, false)]
    [InlineData(8, true)]
    public async Task Chosen_models_give_the_cells_of_a_simulation_and_nobody_else_can_read_them(ulong seed, bool hasSlides)
    {
        var made = new RandomConsortium(seed) { Sizes = [90, 80, 60, 30, 120], HasBags = hasSlides, HasOddHospitals = false };
        var study = Draft(made, "--external", "h4");
        await using var consortium = Deploy(study, ["h0", "h1", "h2", "h3", "h4"], hasSlides ? ShortNetwork : []);
        var passed = new List<byte[]>();
        consortium.OnEvent = e => passed.AddRange(e is OwnModelSent sent ? [ReadBlob(consortium, sent.File)] : []);
        await PrepareAsync(consortium, study);

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => consortium.ReadAndApproveAsync("h3", "small", "B", Send));
        foreach (var site in consortium.Hospitals)
            await consortium.ReadAndApproveAsync(site, "small", "A", site is "h0" or "h1" ? [Send] : []);
        await consortium.FetchAsync();
        await consortium.SimulateAsync(policy: "starting");

        Assert.Contains("it needs 40 training patients", refusal.Message);
        var signed = StudyFiles.Read(consortium.PathOf("fetched"))!.Findings.AllFigures;
        var simulated = StudyFiles.Read(consortium.PathOf("simulated"))!.Findings.AllFigures;
        var away = signed.Arms.Where(cell => cell.Arm.Site is { } home && home != cell.Scope.Site).ToList();
        Assert.Equal(["local:h0", "local:h1"], away.Select(cell => cell.ArmName).Distinct().Order());
        foreach (var cell in away)
        {
            // The hospital that only tests adds secret noise, with a standard deviation below 0.04.
            var tolerance = cell.Scope.Site?.Value == "h4" ? 0.2 : 1e-4;
            Assert.Equal(simulated.Find(cell.Arm, cell.Scope)!.Value!.Value, cell.Value!.Value, tolerance);
        }

        Assert.Equal(2, away.Count(cell => cell.Scope.Site?.Value == "h4"));
        Assert.Equal(2, signed.Elsewhere!.Hospitals);
        Assert.Contains("of each model at each hospital", File.ReadAllText(consortium.PathOf("fetched", ReportWriter.FileName)));

        // What the coordinator had contains no part of a model, and no hospital keeps another's.
        await consortium.EndSitesAsync();
        var written = Directory.GetFiles(consortium.PathOf(), JobFolder.SentModel, SearchOption.AllDirectories);
        var plain = written.Select(File.ReadAllBytes).ToList();
        Assert.Equal([2, 2], [passed.Count, plain.Count]);
        Assert.All(passed, file => Assert.DoesNotContain(plain, model => file.AsSpan().IndexOf(model.AsSpan(0, 12)) >= 0));
        Assert.Empty(Directory.GetFiles(consortium.PathOf(), JobFolder.ReceivedModels, SearchOption.AllDirectories));
        var inboxes = consortium.Hospitals.SelectMany(site => Directory.GetFiles(new SiteFolder(consortium.PlaceOf(site)).Inbox));
        Assert.DoesNotContain(inboxes.Select(File.ReadAllBytes), kept => passed.Exists(file => file.SequenceEqual(kept)));
    }

    [Fact]
    public async Task A_withdrawal_a_new_key_and_the_deadline_each_keep_something_back()
    {
        var study = Draft(new RandomConsortium(4) { Sizes = [90, 80, 60], HasBags = false, HasOddHospitals = false });
        await using var consortium = Deploy(study, ["h0", "h1", "h2"], []);
        await PrepareAsync(consortium, study);
        foreach (var site in consortium.Hospitals)
            await consortium.ReadAndApproveAsync(site, "small", "A");
        await consortium.FetchAsync();

        await consortium.DoAtAsync("h2", "site", "cohort", "exclude", consortium.PlaceOf("h2"), "all", "h2-7", "--by", "A");
        await consortium.ReadAndApproveAsync("h0", "small", "A", Send);
        await consortium.FetchAsync();

        var states = Replay(consortium);
        var tests = states[^1].Runs.Values.SelectMany(run => run.OwnModelTests);
        Assert.Equal(["h2"], tests.Where(tested => tested.Figures.IsEmpty).Select(tested => tested.Site.Value));

        var chosen = states.First(state => state.Studies.Values.Any(one => OwnModelRules.FindRun(state, one) is not null));
        var partner = chosen.Sites[new SiteId("h1")] with { KeyChangeIndex = chosen.Head.Index };
        Assert.Equal(["h0", "h1", "h2"], ListRecipients(chosen, TimeSpan.Zero));
        Assert.Equal(["h0", "h2"], ListRecipients(chosen with { Sites = chosen.Sites.SetItem(partner.Site, partner) }, TimeSpan.Zero));
        Assert.Empty(ListRecipients(chosen, TimeSpan.FromHours(73)));
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(2, false)]
    [InlineData(8, true)]
    public async Task In_a_private_study_only_the_hospital_sees_its_own_model(ulong seed, bool hasSlides)
    {
        var made = new RandomConsortium(seed) { Sizes = [200, 160], HasBags = hasSlides, HasOddHospitals = false };
        var study = Draft(made);
        await using var consortium = Deploy(study, ["h0", "h1"], ["privacy={epsilon: 8}"]);
        await PrepareAsync(consortium, study);

        await Assert.ThrowsAsync<InvalidOperationException>(() => consortium.ReadAndApproveAsync("h0", "small", "B", Send));
        foreach (var site in consortium.Hospitals)
            await consortium.ReadAndApproveAsync(site, "small", "A");
        await consortium.FetchAsync();

        var file = Assert.Single(Directory.GetFiles(consortium.PlaceOf("h0"), OwnFigures.FileName, SearchOption.AllDirectories));
        var alone = JsonElement.Parse(File.ReadAllText(file)).GetProperty("alone").GetProperty("value").GetDouble();

        // The same draft under an agreement has an own model on other folds. A private network tests only a part of the patients.
        var agreed = (await SimulateAsync(study, hasSlides ? ShortNetwork : [])).Findings.AllFigures;
        var home = new SiteId("h0");
        Assert.Equal(agreed.Find(ArmId.OwnModel(home), PatientScope.At(home))!.Value!.Value, alone, hasSlides ? 0.2 : 0.06);

        var shown = await consortium.DoAtAsync("h0", "site", "result", consortium.PlaceOf("h0"), "small");
        Assert.Contains($"own model {ReportFormat.Value(alone)}", shown);
        var ledger = File.ReadAllText(consortium.PathOf("fetched", StudyDownload.Ledger));
        Assert.DoesNotMatch("own-model|receivingKey|\"arm\":\"local", ledger);
    }

    private static List<FederationState> Replay(DeployedConsortium consortium)
    {
        List<FederationState> states = [FederationState.Empty];
        foreach (var entry in LedgerText.Read(consortium.PathOf("fetched", StudyDownload.Ledger)))
            states.Add(states[^1].Apply(entry));
        return states;
    }

    private static IEnumerable<string> ListRecipients(FederationState state, TimeSpan later)
    {
        var time = state.Time + (long)later.TotalMilliseconds;
        var order = OwnModelRules.FindOrder(state, state.Studies.Values.Single(), new SiteId("h0"), time);
        return order?.Recipients.Select(recipient => recipient.Site.Value) ?? [];
    }

    private static byte[] ReadBlob(DeployedConsortium consortium, string sha256) =>
        File.ReadAllBytes(Directory.GetFiles(consortium.Coordinator, $"*{sha256[2..]}", SearchOption.AllDirectories).Single());

    private DeployedConsortium Deploy(DraftedStudy study, string[] hospitals, string[] settings) =>
        new(study.File, Folder) { Hospitals = hospitals, Processes = [], Set = ["reporting.bootstrap=20", .. settings] };

    private async Task PrepareAsync(DeployedConsortium consortium, DraftedStudy study)
    {
        await consortium.ProposeAsync();
        foreach (var site in consortium.Hospitals)
        {
            await consortium.HearOfStudyAsync(site);
            var map = PathOf("small", $"{site}.map.yaml");
            AssertPasses(study.Run("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map", map, "--data", Folder));
        }
    }
}
