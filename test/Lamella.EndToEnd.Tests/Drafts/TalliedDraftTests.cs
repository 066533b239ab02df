namespace Lamella.EndToEnd.Tests;

/// <summary>Drafts with masks, in which every patient counts.</summary>
public sealed class TalliedDraftTests : DraftTests
{
    private static readonly int[] Unequal = [200, 120, 40, 3, 1];

    /// <summary>The seed's remainder by 4 is the task.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(9)]
    [InlineData(6)]
    [InlineData(7)]
    public async Task The_headline_is_that_of_all_patients_of_all_hospitals(ulong seed)
    {
        var study = Draft(new RandomConsortium(seed) { Sizes = Unequal, HasOddHospitals = false });
        AssertPasses(study.Check());

        var outcome = await SimulateAsync(study);

        var (all, exact) = (Summary(outcome, ScopeNames.Pooled), Federated(outcome, outcome.Findings.AllFigures.Metric)!.Value);
        Assert.Equal((5, 364), (all.Hospitals, all.Patients));
        Assert.Equal(exact, all.Value!.Value, tolerance: 0.015);
        Assert.InRange(all.Value.Value, all.Low!.Value, all.High!.Value);
        Assert.Equal(5, Summary(outcome, ScopeNames.WithinSites).Hospitals);
        Assert.Equal(3, outcome.Findings.AllFigures.Differences.Single(c => c.Against == "own-model").Hospitals);
        Assert.Equal(all.Value, PassportFolder.Open(Path.Combine(outcome.Folder, "passport")).Passport.Results[0].Value);
        Assert.Contains("Over all 364 patients of 5 hospitals", File.ReadAllText(outcome.ReportFile));
        Assert.Equal(ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(study.File, ["reporting.bootstrap=20"])),
            ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(Path.Combine(outcome.Folder, "protocol.yaml"))));
    }

    [Fact]
    public async Task External_hospitals_get_one_figure_and_stay_out_of_the_headline()
    {
        var study = Draft(new RandomConsortium(4) { Sizes = [90, 80, 70, 150, 110], HasOddHospitals = false }, "--external", "h3", "h4");

        var outcome = await SimulateAsync(study);

        var rows = ReadPredictions(outcome.Folder).Where(row => row.Site.Value is "h3" or "h4").ToList();
        var external = Summary(outcome, ScopeNames.External);
        Assert.Equal((240, 2, 260), (Summary(outcome, ScopeNames.Pooled).Patients, external.Hospitals, external.Patients));
        Assert.Equal(RocAuc.Of([.. rows.Select(r => r.Scores[0])], [.. rows.Select(r => r.Outcome)])!.Value, external.Value!.Value,
            tolerance: 0.03);
    }

    [Theory]
    [InlineData("minimumOwnPatients: 5")]
    [InlineData("")]
    public void A_policy_with_a_minimum_of_its_own_or_without_the_key_keeps_a_tiny_hospital_out(string line)
    {
        var study = Draft(new RandomConsortium(4) { Sizes = [60, 50, 40, 3], HasOddHospitals = false });
        File.WriteAllText(PathOf("policy.yaml"), OpenPolicy.Agreed.Replace("minimumOwnPatients: 1", line));

        var refused = study.Check("--policy", PathOf("policy.yaml"));

        Assert.NotEqual(0, refused.Exit);
        Assert.Contains("set sites.h3.role=external", refused.Output);
        AssertPasses(study.Check("--policy", PathOf("policy.yaml"), "--set", "sites.h3.role=external"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Useless_slides_leave_the_clinical_model_as_it_is()
    {
        var (study, options) = (Create(), WithSlides(4, 90, 80, 70).Write(Folder));

        // A table without the lesions replaces the one that belongs to the bags.
        var clinical = new RandomConsortium(4) { Sizes = [90, 80, 70], HasOddHospitals = false }.Write(Folder);
        study.Draft([.. clinical, .. options[^2..]]);

        var outcome = await SimulateAsync(study, [.. ShortNetwork, "baselines={local: false, ensemble: false, pooled: false}"]);

        var figure = Model(outcome, "clinical").Federated!.Value!.Value;
        Assert.InRange(figure, 0.65, 1);
        Assert.InRange(Model(outcome, "regression").Federated!.Value!.Value, figure - 0.03, 1);
        Assert.InRange(Model(outcome, "network").Federated!.Value!.Value, figure - 0.03, 1);
        Assert.NotEqual(VerdictKind.Better, Model(outcome, "network").OverClinical!.Verdict);
        AssertPasses(study.Run("passport", "check", Path.Combine(outcome.Folder, "by-model", "network", "passport")));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_patients_outcome_has_no_part_in_the_model_that_tests_her()
    {
        var study = Draft(WithSlides(7, 40, 30, 30));

        string[] settings = [.. ShortNetwork, "baselines={local: false, ensemble: false}"];
        var before = await SimulateAsync(study, settings);
        var lines = File.ReadAllLines(PathOf("patients.csv"));
        lines[1] = lines[1][..lines[1].LastIndexOf(',')] + lines[2][lines[2].LastIndexOf(',')..];
        File.WriteAllLines(PathOf("patients.csv"), lines);

        var after = await SimulateAsync(study, [.. settings, "seeds=[42]"]);

        var fold = ReadPredictions(Path.Combine(before.Folder, "by-model", "network")).Single(row => row.Id == "h0-0").Group;
        var sharesHerFold = ReadPredictions(Path.Combine(before.Folder, "by-model", "network")).Select(row => row.Group == fold).ToList();

        // A federated regression draws the noise of all folds again when one changes; the pooled one has the same fits without noise.
        foreach (var model in new[] { "regression", "network" })
            Assert.Equal(sharesHerFold, ReadScores(before, model, "pooled").Zip(ReadScores(after, model, "pooled"), (a, b) => a == b));

        // The federated mean has that noise too, so its regression is taken out again, which leaves rounding errors.
        Assert.Equal(sharesHerFold, ReadNetworkAlone(before).Zip(ReadNetworkAlone(after), (a, b) => Math.Abs(a - b) < 1e-3));
    }

    private static IEnumerable<float> ReadScores(StudyOutcome outcome, string model, string arm) =>
        ReadPredictions(Path.Combine(outcome.Folder, "by-model", model), arm).Select(row => row.Scores[0]);

    private static IEnumerable<double> ReadNetworkAlone(StudyOutcome outcome) => ReadScores(outcome, "network", "federated")
        .Zip(ReadScores(outcome, "regression", "federated"), (mean, regression) => (2.0 * mean) - regression);

    private static ArmFigure Summary(StudyOutcome outcome, string scope) =>
        outcome.Findings.AllFigures.Arms.Single(s => s.ArmName == ArmNames.Federated && RowNames.Of(s.Scope) == scope);

    private static ImmutableArray<PredictionRow> ReadPredictions(string folder, string arm = "federated") =>
        PredictionsCsv.Read(Directory.GetFiles(Path.Combine(folder, PredictionsCsv.FolderName), arm + "*").Single()).Rows;

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_network_learns_a_number_whose_squared_errors_exceed_a_masked_sum()
    {
        var (study, options) = (Create(), WithSlides(7, 30, 30, 30).Write(Folder));
        File.WriteAllLines(PathOf("patients.csv"), File.ReadAllLines(PathOf("patients.csv")).Select((line, i) =>
            i == 0 ? line : $"{line[..line.LastIndexOf(',')]},{200_000 + (i * 7919 % 100_000)}"));
        study.Draft(options);

        var outcome = await SimulateAsync(study, [.. ShortNetwork, "baselines={local: false, ensemble: false, pooled: false}"]);

        Assert.InRange(Model(outcome, "network").Overall!.Value!.Value, -0.5, 0.3);
    }
}
