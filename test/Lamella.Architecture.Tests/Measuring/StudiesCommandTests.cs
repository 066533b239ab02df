namespace Lamella.Architecture.Tests;

public sealed class StudiesCommandTests : FolderTests
{
    [Theory]
    [InlineData(0.85, 0.85, 80, null)]
    [InlineData(0.75, 0.7504, 100, null)]
    [InlineData(0.851, 0.851, 100, "differ by 0.051")]
    [InlineData(0.749, 0.749, 100, "differ by 0.051")]
    [InlineData(0.8, 0.8, 79, "79 % of the tested patients")]
    [InlineData(0.8, 0.802, 100, "own hospitals give 0.802")]
    [InlineData(null, null, 0, "has no figure")]
    public void A_headline_agrees_if_it_is_reproduced_near_the_figure_of_all_and_rests_on_most_patients(double? headline,
        double? reproduced, int patients, string? reason)
    {
        var figure = headline is { } value ? new Figure(value, new(2, patients)) : null;
        var result = StudyResult.Of("x", new("Yes.", figure, reproduced, new(0.8, new(4, 100)), new(4, 300)), TimeSpan.Zero);

        Assert.Equal(reason is null ? StudyEnd.Agrees : StudyEnd.Disagrees, result.End);
        Assert.Equal(reason is null, result.ToRows().All(row => row.Met));
        if (reason is not null)
            Assert.Contains(reason, Assert.Single(result.Reasons));
    }

    [Theory]
    [InlineData(0.82, 100, true)]
    [InlineData(0.821, 100, false)]
    [InlineData(0.8, 101, false)]
    public void A_model_must_be_near_the_baseline_on_the_same_patients(double baseline, int patients, bool isMet)
    {
        var figure = new Figure(0.8, new(2, 100));
        var check = new ReportCheck("Yes.", figure, 0.8, figure, new(4, 300)) { Baseline = new(baseline, new(2, patients)) };

        Assert.Equal(isMet, !AgreementRule.FindMisses(check, targets: null).Any());
    }

    [Fact]
    public void A_run_succeeds_if_a_study_ran_and_all_that_ran_agree()
    {
        Assert.True(IsSuccess(StudyEnd.Agrees, StudyEnd.Skipped));
        Assert.False(IsSuccess(StudyEnd.Skipped));
        Assert.False(IsSuccess(StudyEnd.Agrees, StudyEnd.Disagrees));
        Assert.False(IsSuccess(StudyEnd.Failed, StudyEnd.Agrees));

        static bool IsSuccess(params StudyEnd[] ends) => StudyResult.IsSuccess([.. ends.Select(end => new StudyResult("x", end, []))]);
    }

    [Fact]
    public void Names_and_options_are_read()
    {
        var options = StudiesOptions.Parse(["idc", "--deployed", "--out", PathOf("out"), "heart", "--json", PathOf("rows.json")]);

        Assert.Equal(["idc", "heart"], options.Names);
        Assert.Equal((true, PathOf("out"), PathOf("rows.json"), false),
            (options.IsDeployed, options.Output, options.JsonFile, options.ListOnly));
    }

    [Theory]
    [InlineData("'hart' is neither", "hart")]
    [InlineData("--json needs a path", "--json")]
    [InlineData("--out needs a path", "--out", "--deployed")]
    public void An_invalid_argument_is_named_beside_the_studies(string reason, params string[] arguments)
    {
        var message = Assert.Throws<ArgumentException>(() => StudiesOptions.Parse(arguments)).Message;

        Assert.StartsWith(reason, message);
        Assert.Contains("studies: heart, ", message);
    }

    [Fact]
    public void A_second_study_runs_after_the_first_on_its_slides()
    {
        Assert.Equal(["heart", "mosaics", "mosaics-second"], Select("mosaics-second", "heart"));
        Assert.Equal(["mosaics"], Select("mosaics", "mosaics"));
        Assert.Equal(OrdinaryStudies.Studies.Select(study => study.Name), Select());

        static IEnumerable<string> Select(params string[] names) =>
            OrdinaryStudies.Select(names).SelectMany(series => series.Studies).Select(study => study.Name);
    }

    [Theory]
    [InlineData("heart", "tabular/heart")]
    [InlineData("tcga-survival", "tcga/kidney/pt_files", Explicit = true)]
    [Trait("Tier", "long")]
    public async Task A_study_of_real_hospitals_agrees_with_its_predictions(string study, string data)
    {
        SharedData.RequireFolder(data);
        using var bench = LamellaProcess.StartAs([], ["studies", study, "--json", PathOf("rows.json")], "Lamella.Bench");

        var run = await bench.WaitAsync();

        Assert.True(run.Exit == 0, run.Output + run.Errors);
        var missing = new ResultsPage(File.ReadAllText(ResultsPage.File)).Fill(RowWriter.ReadJson(PathOf("rows.json")));
        Assert.DoesNotContain(missing, figure => figure.StartsWith($"studies/{study}/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_study_without_its_data_is_skipped()
    {
        var series = OrdinaryStudies.All[0] with { Source = PathOf("absent") };
        await using var runner = new SeriesRunner(series, PathOf("out"), isDeployed: false);

        var result = await runner.RunAsync(series.Studies[0], CancellationToken.None);

        Assert.Equal("Skipped: heart\nNo study ran.", StudyResultText.Summarise([result]));
    }
}
