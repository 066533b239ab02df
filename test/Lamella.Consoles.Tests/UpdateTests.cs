using Lamella.Pathology;

namespace Lamella.Consoles.Tests;

/// <summary>
/// Updates under the starting policy. Four hospitals have 40 patients each, and Elm only tests. Then Alder gains 70 patients, Birch none,
/// Cedar two and Elm 30.
/// </summary>
public sealed class UpdateTests : ConsoleTests
{
    private const int FirstPatients = 40;

    private const string Patients = $$$"""
        study: first
        title: 'Size and outcome {{{BrowserPerson.Markup}}}'
        question: Does the size tell the outcome?
        sites: [{id: alder}, {id: birch}, {id: cedar}, {id: elm, role: external}]
        dictionary:
          - {name: size, type: number, typical: 30, spread: 5, knownAt: diagnosis}
          - {name: months, type: number, typical: 30, spread: 20, knownAt: later}
          - {name: event, type: code, codes: ["0", "1"], knownAt: later}

        """;

    private const string Binary = "task: {kind: binary, outcome: event, positive: '1'}\n";

    private static readonly Dictionary<string, int> Added = new() { ["alder"] = 70, ["birch"] = 0, ["cedar"] = 2, ["elm"] = 30 };

    private bool hasSlides;

    [Theory]
    [Trait("Tier", "long")]
    [InlineData("task: {kind: survival, time: months, event: event}")]
    [InlineData(Binary + "encoder: own", Explicit = true)]
    public async Task One_study_compares_both_models_on_the_new_patients(string task)
    {
        hasSlides = task.Contains("encoder");
        await RunDraftAsync(task);

        var update = await UpdateAtOnceAsync();

        // Cedar's two new patients wait. The size carries the signal, with an AUC of 0.76 and a similar C-index.
        Assert.Equal(100, update.Patients);
        Assert.InRange(update.Earlier!.Mean, 0.62, 0.92);
        Assert.InRange(update.Difference!.Mean, -0.15, 0.15);
        Assert.Equal([110, 40, 40, 70], CountUsed("first-update"));
        Assert.Contains("receives the earlier model", await File.ReadAllTextAsync(PathOf("elmfirst-update", DossierWriter.PageName)));
        await Terminal.DoAsync("site", "purge", PathOf("alder"), "first");
        await Terminal.DoAsync("site", "purge", PathOf("elm"), "first-update");

        var earlier = Find("first-update");
        var next = StudyUpdates.Draft(Coordinator.State, earlier, new UpdateChoices(Train: ["elm"])).Read();
        Assert.Equal((0, 3), (earlier.Protocol.Quorum.Sites, next.Quorum.Sites));
        var changed = next with { Dictionary = next.Dictionary.SetItem(0, next.Dictionary[0] with { Spread = 6 }) };
        Assert.ThrowsCode(ErrorCodes.RequestRefused, () => StudyUpdates.RequireEarlierModel(Coordinator.State, changed));
    }

    [Fact(Explicit = true)]
    public async Task Under_the_guarantee_nothing_leaves_for_a_comparison()
    {
        await RunDraftAsync(Binary, "--epsilon", "5");

        var update = await UpdateAtOnceAsync();

        Assert.Equal(UpdateWords.NoComparison, update.Answer.Sentences[0]);
        Assert.DoesNotContain("new-patients", await File.ReadAllTextAsync(PathOf("fetched", "totals.csv")));
    }

    [Theory(Explicit = true)]
    [InlineData("task: {kind: survival, time: months, event: event}", "Clinical regression")]
    [InlineData(Binary + "encoder: own", "Network on slides")]
    public async Task A_drafted_study_is_updated_and_its_model_is_tested_on_the_new_patients_alone(string task, string kind)
    {
        hasSlides = task.Contains("encoder");
        await RunDraftAsync(task);

        var researcher = await UpdateAndTestAsync();

        // Cedar's two are hidden among three hospitals in the test, but wait for a later update to train.
        var page = await researcher.ReadAsync("/studies/first-update");
        Assert.Matches("(?s)in its own study.*?, 120 patients.*?on the new patients.*?, 102 patients.*?New model.*?, 190 patients", page);
        Assert.Equal([110, 40, 40, 70], CountUsed("first-update"));
        Assert.Equal([70, 0, 2, 30], CountUsed("first-new-patients"));

        // Because of these two, the totals are not exact, and their noise can leave only the C-index within hospitals.
        var scope = hasSlides ? "over all patients" : "(over all patients|within hospitals)";
        Assert.Matches($"(?s){kind}, {scope}.*?The patients differ", await researcher.ReadAsync(AddressOfComparison()));
    }

    [Fact(Explicit = true)]
    public async Task A_written_study_repeats_its_exact_sums_and_a_hospital_without_its_records_tests_nobody()
    {
        await AddHospitalsAsync();
        await File.WriteAllTextAsync(PathOf("first.yaml"), Patients.Replace("typical: 30, spread: 5, ", "") + Binary + """
            seeds: [1]
            inputs: {clinical: [size], standardise: federated}
            split: {kind: seeded, testShare: 0.3}
            model: {head: logistic}
            training: {rounds: 2, roundSteps: 4, batch: 16, optimiser: {kind: sgd, learningRate: 0.1}}
            strategies: [{kind: fedavg}]
            reporting: {bootstrap: 20, minimumCell: 5}
            """);
        await SendAsync("propose", "first.yaml");
        await RunAsync("first");
        await Terminal.DoAsync("site", "purge", PathOf("elm"), "first");

        await UpdateAndTestAsync();

        Assert.Equal([110, 40, 40, 70], CountUsed("first-update"));
        Assert.Equal([70, 0, 2, 0], CountUsed("first-new-patients"));
    }

    [Fact(Explicit = true)]
    public async Task An_update_keeps_the_guarantee_and_outlives_a_purge_of_the_earlier_study()
    {
        await RunDraftAsync(Binary, "--epsilon", "5");

        await UpdateAndTestAsync();
        await Terminal.DoAsync("site", "purge", PathOf("alder"), "first");

        // Under the guarantee, Cedar's two new patients need not wait.
        Assert.Equal(5, Find("first-update").Protocol.Plan.Guarantee?.Epsilon);
        Assert.Equal([110, 40, 42, 70], CountUsed("first-update"));
        Assert.Equal([70, 0, 2, 30], CountUsed("first-new-patients"));
    }

    private async Task RunDraftAsync(string task, params string[] options)
    {
        await AddHospitalsAsync();
        await File.WriteAllTextAsync(PathOf("question.yaml"), Patients + task);
        await SendAsync("ask", "question.yaml");
        foreach (var site in Added.Keys)
            await AnswerAsync(site, "first");
        await Terminal.DoAsync(["study", "new", "--answers", "first", "--at", CoordinatorFolder, "--out", PathOf("first.yaml"),
            "--predictors", "size", .. options.DefaultIfEmpty("--agreement")]);
        await SendAsync("propose", "first.yaml");
        await RunAsync("first");
    }

    private async Task DraftUpdateAsync()
    {
        foreach (var (site, added) in Added)
            await WriteCohortAsync(site, FirstPatients + added);

        await Terminal.DoAsync("study", "update", "first", "--at", CoordinatorFolder, "--out", PathOf("update.yaml"));
    }

    private async Task<UpdateFindings> UpdateAtOnceAsync()
    {
        await DraftUpdateAsync();
        await SendAsync("propose", "update.yaml");
        await RunAsync("first-update");
        var printed = await Terminal.DoAsync("study", "fetch", "first-update", "--at", CoordinatorFolder, "--out", PathOf("fetched"));
        Assert.Contains("Is the new model better?", printed);
        return ReportFindings.Read(PathOf("fetched"), Find("first-update").Protocol).Update!;
    }

    /// <summary>Lets the tables grow, retrains the model without a comparison, and tests the earlier one in a study of its own.</summary>
    private async Task<ConsoleVisitor> UpdateAndTestAsync()
    {
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        await DraftUpdateAsync();
        var drafted = ProtocolReader.ReadOrThrow(PathOf("update.yaml"), []);
        var alone = drafted with { Analyses = drafted.Analyses! with { EarlierModel = null } };
        await File.WriteAllTextAsync(PathOf("update.yaml"), ProtocolYaml.Write(alone, alone.Seeds));
        await SendAsync("propose", "update.yaml");
        await RunAsync("first-update");

        const string Page = "/studies/first/validation";
        Assert.Contains("Test the earlier model", await researcher.ReadAsync("/studies/first-update"));
        (string, string)[] fields = [("new", "yes"), ("purpose", "a test"), .. Added.Keys.Select(site => ("sites", site))];
        Assert.Contains("is proposed", (await researcher.SendAsync(Page, Page, fields)).Page);
        await RunAsync("first-new-patients");

        Assert.Equal(ListSums("first"), ListSums("first-update"));
        Assert.DoesNotContain(BrowserPerson.Markup, await researcher.Http.GetStringAsync(AddressOfComparison()));
        Assert.Matches("(?s)Nothing waits for you.*Retraining of .*Test of .* on new patients", await researcher.ReadAsync("/"));
        return researcher;
    }

    private StudyState Find(string study) => FederationViews.Find(Coordinator.State, study);

    private string AddressOfComparison() =>
        "/compare?" + string.Join('&', Coordinator.State.Studies.Keys.Select(hash => $"study={Readable.Hash(hash)}"));

    private List<string?> ListSums(string study) => [.. Find(study).Runs.Select(run => Coordinator.State.RunOf(run).Aggregates)];

    private IEnumerable<int> CountUsed(string study) => Added.Keys
        .Select(site => new UpdateOrigins(new SiteFolder(PathOf(site))).DrawnOf(Find(study).Study).Single())
        .Select(drawn => drawn.Train.Union(drawn.Test).Count);

    private async Task AddHospitalsAsync()
    {
        foreach (var site in Added.Keys)
        {
            await AddSiteAsync(site, Directory.CreateDirectory(PathOf("data", site)).FullName);
            await WriteCohortAsync(site, FirstPatients);
        }
    }

    /// <summary>A table that has grown gets its bags in another folder, as after a new extraction.</summary>
    private async Task WriteCohortAsync(string site, int patients)
    {
        var contract = StudyExtraction.BuiltIn.ToFeatureContract() with { EncoderSha256 = "own", Dimension = 16 };
        List<string> rows = ["id,size,months,event"];
        for (var i = 0; i < patients; i++)
        {
            var stream = new RandomStream(1, site, "patient", (ulong)i);
            var outcome = i % 2;
            var risk = outcome + stream.NextGaussian();
            rows.Add($"P{i},{28 + (5 * risk):0.0},{30 * Math.Exp(0.4 * (stream.NextGaussian() - risk)):0.0},{outcome}");
            float[] tiles = [.. Enumerable.Range(0, 64).Select(_ => (float)((0.2 * outcome) + stream.NextGaussian()))];
            if (hasSlides)
                BagFile.Write(PathOf("data", site, $"bags-{patients}", $"P{i}.h5"), new FeatureBag($"P{i}", 4, tiles, contract));
        }

        var map = PathOf("data", site, "map.yaml");
        await File.WriteAllLinesAsync(PathOf("data", site, "table.csv"), rows);
        await File.WriteAllLinesAsync(map, ["tables: [{file: table.csv, patient: id}]", hasSlides ? $"bags: bags-{patients}" : ""]);
        await Terminal.DoAsync("site", "cohort", "add", PathOf(site), "all", "--map", map);
    }

    private Task<string> SendAsync(string verb, string file) =>
        Terminal.DoAsync("study", verb, PathOf(file), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "Test researcher");

    private async Task<string> AnswerAsync(string site, string question)
    {
        await Eventually.HoldsAsync(async () => (await Terminal.DoAsync("site", "questions", PathOf(site))).Contains("needs an answer"));
        var output = await Terminal.DoAsync("site", "answer", PathOf(site), question, "--by", "test", "--yes", "--cohort", "all");
        await Eventually.HoldsAsync(() => Coordinator.State.Questions.Values.All(asked => asked.CountedAt.ContainsKey(site)));
        return output;
    }

    private async Task RunAsync(string study)
    {
        foreach (var site in Added.Keys)
        {
            using var client = new LocalClient(new SiteFolder(PathOf(site)).Socket, "");
            await Eventually.HoldsAsync(async () => (await client.GetSiteAsync(default)).Studies.Any(known => known.Name == study));
            await Terminal.DoAsync("site", "check", PathOf(site), study, "--cohort", "all");
            var review = await Terminal.DoAsync("site", "review", PathOf(site), study, "--cohort", "all", "--out", PathOf(site + study));
            var dossier = review.Split().SkipWhile(word => word != "--dossier").ElementAt(1);
            await Terminal.DoAsync("site", "approve", PathOf(site), study, "--cohort", "all", "--by", "test", "--role", "steward",
                "--dossier", dossier, "--yes");
        }

        await Eventually.HoldsAsync(async () =>
            (await Coordinator.ShowAsync()).Studies.Any(s => s.Name == study && s.IsOver && s.IsScored));
        Assert.Equal(StudyStatus.Completed, Coordinator.State.StatusOf(Find(study)));
    }
}
