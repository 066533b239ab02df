using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>Four hospitals with unedited policies, and the draft from their answers.</summary>
public sealed class DefaultProtectionTests : FolderTests
{
    private const string Question = """
        study: small
        title: Relapse
        question: Do the slides predict a relapse?
        sites: [{id: north}, {id: south}, {id: west}, {id: east}]
        dictionary:
          - {name: age, type: number, typical: 60, spread: 10, knownAt: diagnosis}
          - {name: grade, type: code, codes: [low, high], knownAt: diagnosis}
          - {name: relapse, type: code, codes: ["no", "yes"], knownAt: later}
        task: {kind: binary, outcome: relapse, positive: "yes"}
        encoder: made-up
        """;

    private const string NoAgreement = "privacy.agreement records no agreement";

    private static readonly Dictionary<string, int> Sizes = new() { ["north"] = 73, ["south"] = 37, ["west"] = 14, ["east"] = 3 };

    /// <summary>The numbers for which the budget pays.</summary>
    private static readonly string[] Booked =
    [
        "update.data", "question-answered.counts.excluded", "question-answered.counts.outcomes", "question-answered.counts.values",
        "study-approved.leastSamples", "study-approved.mostSamples", "update-submitted.samples",
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = ["Tier", "long"])]
    public async Task Every_number_that_leaves_is_booked_or_a_documented_exception(bool hasProcesses)
    {
        await using var consortium = await AskAsync(hasProcesses);
        var drafted = await DraftAsync(consortium, "small");
        foreach (var site in Sizes.Keys)
            await consortium.ReadAndApproveAsync(site, "small", "Dr Steward");
        await consortium.FetchAsync();
        await consortium.EndSitesAsync();

        Assert.Contains("differential privacy with epsilon 8", drafted);
        Assert.Matches(@"interval of its AUC will be about \u00b10\.\d\d, and \u00b10\.\d\d without noise", drafted);
        var figure = JsonNode.Parse(await File.ReadAllTextAsync(consortium.PathOf("fetched", ReportFindings.FileName)))!["figures"]![0]!;
        Assert.InRange((double)figure["value"]!, (double)figure["low"]!, (double)figure["high"]!);

        using var ledger = LedgerSource.Open(consortium.PathOf("fetched", StudyDownload.Ledger));
        var statements = ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan())).OfType<SiteStatement>().ToList();
        var numbers = statements.SelectMany(ListNumbers).Select(number => number.Field).Concat(ListMessageFields(consortium)).ToHashSet();
        Assert.Empty(Booked.Except(numbers));
        Assert.Empty(numbers.Except(Booked).Except(ReadExceptions()));

        // The exceptions that could tell a hospital's size are the same at all.
        var updates = statements.OfType<UpdateSubmitted>().ToList();
        Assert.All(updates.GroupBy(update => update.Round),
            round => Assert.Single(round.DistinctBy(update => (update.Bytes, update.BytesReceived, update.FirstStep, update.Steps))));
        foreach (var approval in statements.OfType<StudyApproved>())
        {
            Assert.Equal(PrivacySpec.RoundUp(approval.MostSamples), approval.MostSamples);
            Assert.All(updates.Where(update => update.Site == approval.Site), update => Assert.Equal(approval.MostSamples, update.Samples));
        }

        var cost = PrivacyAccountant.GetCost(8, PrivacySpec.Delta) + QuestionCounts.Cost;
        foreach (var site in Sizes.Keys)
        {
            var spent = new PrivacyBudget(new SiteFolder(consortium.PlaceOf(site))).GetSpent();
            Assert.Equal(PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta), spent, 1e-3);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = ["Tier", "long"])]
    public async Task Nothing_without_the_guarantee_is_approved_until_the_agreement_is_recorded(bool hasProcesses)
    {
        await using var consortium = await AskAsync(hasProcesses);
        var north = consortium.PlaceOf("north");
        await DraftAsync(consortium, "small");
        foreach (var site in Sizes.Keys)
            await consortium.ReadAndApproveAsync(site, "small", "Dr Steward");
        await consortium.FetchAsync();
        await DraftAsync(consortium, "together", "--agreement", "--head", "linear");
        await DraftAsync(consortium, "alone", "--agreement", "--head", "linear", "--without", "south,west,east");
        await DraftAsync(consortium, "weak", "--epsilon", "9");
        await DoAsync("study", "evaluate", consortium.PathOf("fetched"), "--sites", "north", "--agreement", "--out",
            PathOf("validation.yaml"));
        await ProposeAsync(consortium, "validation");

        foreach (var study in new[] { "together", "alone" })
        {
            var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => consortium.ReadAndApproveAsync("north", study, "Dr S"));
            Assert.Contains(NoAgreement, refusal.Message);
            Assert.Contains($"site policy {north} --agreement", refusal.Message);
        }

        Assert.Contains(NoAgreement, await FindObjectionAsync(north, "validation"));
        Assert.Contains("the maximum is epsilon 8", await FindObjectionAsync(north, "weak"));

        await DoAsync("site", "policy", north, "--agreement", "Agreement of 1 March");

        Assert.Null(await FindObjectionAsync(north, "validation"));
        await consortium.ReadAndApproveAsync("north", "together", "Dr Steward");
        await DoAsync("site", "policy", north, "--agreement", "");
        Assert.Contains(NoAgreement, await FindObjectionAsync(north, "together"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = ["Tier", "long"])]
    public async Task Hospitals_that_only_test_need_no_agreement_whatever_the_model(bool hasProcesses)
    {
        await using var consortium = await AskAsync(hasProcesses);
        string[] training = ["north", "south"];
        foreach (var site in training)
            await DoAsync("site", "policy", consortium.PlaceOf(site), "--agreement", "Agreement of 1 March");
        await DraftAsync(consortium, "small", "--agreement", "--epsilon", "8", "--head", "linear", "--external", "west", "--without",
            "east");
        Assert.Contains("Your approval lets west receive the models", await consortium.ReadAndApproveAsync("north", "small", "Dr Steward"));
        await consortium.ReadAndApproveAsync("south", "small", "Dr Steward");
        var ofTester = await consortium.ReadAndApproveAsync("west", "small", "Dr Steward");
        Assert.DoesNotContain("There is no differential privacy", ofTester);
        await consortium.FetchAsync();
        AssertShowsNoise("fetched");

        // A further hospital gets the model only when both stewards have named it.
        await DoAsync("study", "evaluate", consortium.PathOf("fetched"), "--sites", "east", "--out", PathOf("later.yaml"));
        foreach (var site in training)
        {
            var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => ProposeAsync(consortium, "later"));
            Assert.Contains($"at {site}: ./lamella site approve-recipient FOLDER small east --by NAME", refusal.Message);
            await DoAsync("site", "approve-recipient", consortium.PlaceOf(site), "small", "east", "--by", "Dr Steward");
            await Eventually.HoldsAsync(async () =>
                (await DoAsync("ledger", "show", consortium.Coordinator)).Contains($"{site} lets east test"));
        }

        await ValidateAsync("later", "east");

        // These weights overflow for some patients, and give others no number.
        await DoAsync("study", "new", "--answers", "small", "--at", consortium.Coordinator, "--predictors", "age", "--out",
            PathOf("one.yaml"));
        var manifest = UpdateLayout.ShapeOf(ProtocolReader.ReadOrThrow(PathOf("one.yaml"))).Finished;
        float[] weights = [.. Enumerable.Range(0, manifest.TotalCount).Select(place => place % 2 == 0 ? 3e38f : -3e38f)];
        DurableFile.Replace(PathOf("hostile.safetensors"), file => Safetensors.Write(file, manifest, weights));
        await DoAsync("study", "evaluate", PathOf("hostile.safetensors"), "--protocol", PathOf("one.yaml"), "--sites", "south",
            "--out", PathOf("hostile.yaml"));
        await ValidateAsync("hostile", "south");
        await consortium.EndSitesAsync();

        using var ledger = LedgerSource.Open(consortium.PathOf("hostile", StudyDownload.Ledger));
        var events = ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan())).ToList();
        var sinceHostile = events.Skip(events.FindLastIndex(e => e is StudyProposed)).OfType<SiteStatement>();
        var ofTesters = events.OfType<SiteStatement>().Where(e => !training.Contains(e.Site.Value)).Concat(sinceHostile).ToList();
        Assert.Empty(ofTesters.SelectMany(ListNumbers).Select(number => number.Field).Except(Booked).Except(ReadExceptions()));
        Assert.DoesNotContain(ofTesters, statement => statement is WorkFailed);
        var spent = PrivacyAccountant.GetEpsilon(PrivacyAccountant.GetCost(8, PrivacySpec.Delta) + QuestionCounts.Cost, PrivacySpec.Delta);
        Assert.All(["south", "west", "east"], site =>
            Assert.Equal(spent, new PrivacyBudget(new(consortium.PlaceOf(site))).GetSpent(), 1e-3));

        async Task ValidateAsync(string study, string site)
        {
            await ProposeAsync(consortium, study);
            await consortium.ReadAndApproveAsync(site, study, "Dr Steward");
            await DoAsync("study", "watch", study, "--at", consortium.Coordinator);
            await DoAsync("study", "fetch", study, "--at", consortium.Coordinator, "--out", consortium.PathOf(study));
            AssertShowsNoise(study);
        }

        void AssertShowsNoise(string results) => Assert.Matches(@"with noise of standard deviation \d\.\d{3}",
            StudyFiles.Read(consortium.PathOf(results))!.Findings.Accuracy!.Headline);
    }

    [Fact]
    public async Task Beside_a_hospital_of_three_the_others_sign_no_figures_and_the_totals_stay_exact()
    {
        await using var consortium = await AskAsync(hasProcesses: false);
        string[] sites = ["north", "south", "east"];
        foreach (var site in sites)
            await DoAsync("site", "policy", consortium.PlaceOf(site), "--agreement", "Agreement of 1 March");
        await DraftAsync(consortium, "small", "--agreement", "--head", "linear", "--without", "west");
        foreach (var site in sites)
            await consortium.ReadAndApproveAsync(site, "small", "Dr Steward");

        await consortium.FetchAsync();

        using var ledger = LedgerSource.Open(consortium.PathOf("fetched", StudyDownload.Ledger));
        var signed = ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan())).OfType<ModelScored>().ToList();
        Assert.Equal(sites.Order(), signed.Select(one => one.Site.Value).Distinct().Order());
        Assert.All(signed, one => Assert.Empty(one.Metrics));
        var findings = StudyFiles.Read(consortium.PathOf("fetched"))!.Findings;
        Assert.True(findings.Groups[0].Totals.IsExact);
        Assert.NotNull(findings.Headline!.Value);
    }

    [Fact]
    public async Task A_second_study_needs_a_higher_budget_whose_remedy_works()
    {
        await using var consortium = await AskAsync(hasProcesses: false);
        await DraftAsync(consortium, "first");
        await DraftAsync(consortium, "second");
        await consortium.ReadAndApproveAsync("north", "first", "Dr Steward");

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => consortium.ReadAndApproveAsync("north", "second", "Dr S"));

        Assert.Matches(@"could recognise up to 8\d % of those who took part, instead of 76 %", refusal.Message);
        await DoAsync(Regex.Match(refusal.Message, @"lamella (site policy \S+ --budget [\d.]+)").Groups[1].Value.Split(' '));
        await consortium.ReadAndApproveAsync("north", "second", "Dr Steward");
    }

    [Fact]
    public async Task An_approval_of_an_earlier_release_stays_in_force_without_the_agreement()
    {
        await using var consortium = await AskAsync(hasProcesses: false);
        await DraftAsync(consortium, "small", "--agreement", "--head", "linear", "--without", "south,west,east");
        var north = new SiteFolder(consortium.PlaceOf("north"));
        var earlierPolicy = Regex.Replace(await File.ReadAllTextAsync(north.Policy), @"(?m)^  epsilon:.*\n", "");
        await DoAsync("site", "policy", north.FullName, "--agreement", "Agreement of 1 March");
        await DoAsync("site", "pause", north.FullName);
        await consortium.ReadAndApproveAsync("north", "small", "Dr Steward");
        var binding = Path.Combine(north.Studies, $"{ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(PathOf("small.yaml")))}.json");
        await File.WriteAllTextAsync(binding, Regex.Replace(await File.ReadAllTextAsync(binding), @",\s*""isUnderDemand"":\s*true", ""));
        await File.WriteAllTextAsync(north.Policy, earlierPolicy);

        await DoAsync("site", "resume", north.FullName);

        Assert.NotEmpty(await consortium.FetchAsync());
    }

    /// <summary>Lists the numbers of a statement that are not 0, each with the name of its field.</summary>
    private static IEnumerable<(string Field, double Value)> ListNumbers(SiteStatement statement)
    {
        var body = JsonNode.Parse(EventEncoding.Encode(statement).AsSpan())!;
        return Walk($"{body["event"]}", body).Where(number => number.Item2 != 0);

        static IEnumerable<(string, double)> Walk(string name, JsonNode? node) => node?.GetValueKind() switch
        {
            JsonValueKind.Object => node.AsObject().SelectMany(field => Walk(NameOf(name, field.Key), field.Value)),
            JsonValueKind.Array => node.AsArray().SelectMany(item => Walk(name, item)),
            JsonValueKind.Number => [(name, (double)node)],
            JsonValueKind.True => [(name, 1)],
            _ => [],
        };

        // These fields mean the same in every statement.
        static string NameOf(string parent, string key) => key is "number" or "seen" or "run" or "round" ? key : $"{parent}.{key}";
    }

    /// <summary>Lists the fields of the logged messages, except for texts, keys and hashes, and for the statements.</summary>
    private static IEnumerable<string> ListMessageFields(DeployedConsortium consortium)
    {
        string[] texts = ["program", "site", "secret", "request", "head.hash", "work.run", "blob", "start.blob"];
        var logs = Sizes.Keys.Select(site => EgressLog.OpenText(new SiteFolder(consortium.PlaceOf(site)).EgressLog));
        var names = logs.SelectMany(EgressLog.Read).Where(line => line.HasLeft()).Select(line => line.Kind).Distinct();
        var kinds = names.Select(name => EgressKinds.All.Single(kind => kind.Name == name)).Except([EgressKinds.Statement]);
        return kinds.SelectMany(kind => kind.Fields.Select(field => field.Name).Except(texts).Select(field => $"{kind.Name}.{field}"));
    }

    private static IEnumerable<string> ReadExceptions()
    {
        var page = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "explanations", "guarantee.md"));
        var section = page.Split("\n## ").Single(part => part.StartsWith("What the claim leaves out", StringComparison.Ordinal));
        return Regex.Matches(section, "`([^`]+)`").Select(name => name.Groups[1].Value);
    }

    private static async Task<string?> FindObjectionAsync(string site, string study)
    {
        var studies = JsonNode.Parse(await DoAsync("site", "status", site, "--json"))!["studies"]!.AsArray();
        return (string?)studies.Single(found => $"{found!["name"]}" == study)!["against"];
    }

    private async Task<DeployedConsortium> AskAsync(bool hasProcesses)
    {
        var consortium = new DeployedConsortium(PathOf("small.yaml"), PathOf("data"))
        {
            Hospitals = Sizes.Keys,
            HasAgreement = false,
            Processes = hasProcesses ? null : [],
        };
        await consortium.StartAsync();
        await File.WriteAllTextAsync(PathOf("question.yaml"), Question);
        await DoAsync("study", "ask", PathOf("question.yaml"), "--at", consortium.Coordinator, "--purpose", "a test", "--by", "test");
        foreach (var (site, patients) in Sizes)
        {
            var place = consortium.PlaceOf(site);
            TrainingWays.WriteHospital(PathOf("data"), site, patients);
            await DoAsync("site", "cohort", "add", place, "all", "--map", PathOf("data", site, "map.yaml"));
            await Eventually.HoldsAsync(async () => (await DoAsync("site", "questions", place)).Contains("Question small "));
            await DoAsync("site", "answer", place, "small", "--cohort", "all", "--by", "Dr Steward", "--yes");
        }

        await Eventually.HoldsAsync(async () =>
            !(await DoAsync("study", "answers", "small", "--at", consortium.Coordinator)).Contains("no answer yet"));
        return consortium;
    }

    /// <returns>What the draft printed.</returns>
    private async Task<string> DraftAsync(DeployedConsortium consortium, string name, params string[] options)
    {
        var printed = await DoAsync(["study", "new", "--answers", "small", "--at", consortium.Coordinator, "--predictors", "age", "grade",
            "--out", PathOf($"{name}.yaml"), .. options]);
        await ProposeAsync(consortium, name);
        return printed;
    }

    private async Task ProposeAsync(DeployedConsortium consortium, string name)
    {
        var file = PathOf($"{name}.yaml");
        await DoAsync("study", "propose", file, "--at", consortium.Coordinator, "--purpose", "a test", "--by", "test",
            "--set", $"study={name}");
        foreach (var site in ProtocolReader.ReadOrThrow(file).Sites)
        {
            await Eventually.HoldsAsync(async () =>
            {
                var studies = JsonNode.Parse(await DoAsync("site", "status", consortium.PlaceOf(site.Id.Value), "--json"))!["studies"]!;
                return studies.AsArray().Any(found => $"{found!["name"]}" == name);
            });
        }
    }
}
