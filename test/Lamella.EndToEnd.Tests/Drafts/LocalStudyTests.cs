using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>One hospital on its own computer gets the figures of its predictions, and no word about a federation.</summary>
public sealed class LocalStudyTests : DraftTests
{
    private const int Patients = 64;

    private string Results => PathOf("results");

    [Theory]
    [InlineData("--outcome response")]
    [InlineData("--outcome subtype")]
    [InlineData("--outcome size")]
    [InlineData("--event death --time months")]
    public void A_table_gets_one_exact_figure(string options) => AssertIsLocal(DraftTable(options));

    [Theory]
    [Trait("Tier", "long")]
    [InlineData(4UL)]
    [InlineData(5UL)]
    [InlineData(6UL)]
    [InlineData(7UL)]
    public void Slides_get_one_exact_figure(ulong task) => AssertIsLocal(Draft(WithSlides(task, 70)), ShortNetwork);

    [Fact]
    public void Another_strategy_stays_local()
    {
        var study = DraftTable("--outcome response");

        AssertIsLocal(study, "strategies=[{kind: fedprox, mu: 0.01}]", "training.optimiser.learningRate=0.1", "training.rounds=10");
    }

    [Fact]
    public void The_table_of_patients_is_divided_by_outcome()
    {
        Simulate(DraftTable("--outcome response"));

        var responders = File.ReadLines(PathOf("table.csv")).Count(row => row.Contains(",yes,"));
        var report = ReadPage(FileAudiences.MembersReport);
        Assert.Contains("All patientsresponse: noresponse: yes", report);
        Assert.Contains($"0{responders} (100 %)", report);
    }

    [Fact]
    public void A_number_gets_a_point_for_each_patient()
    {
        Simulate(DraftTable("--outcome size"));

        var sizes = File.ReadLines(PathOf("table.csv")).Skip(1).Select(row => double.Parse(row.Split(',')[5]));
        Assert.Equal(sizes.Order(), ReadFindings().Groups[0].Curves.Patients!.Value.Select(point => point.Y).Order());
    }

    [Fact]
    public void A_ratio_is_that_of_the_table_and_a_small_subgroup_has_its_figure()
    {
        var study = DraftTable("--outcome response");
        Simulate(study, "analyses.adjustFor=[node]", "analyses.subgroups=[{variable: node}]");

        var cells = File.ReadLines(PathOf("table.csv")).Select(row => row.Split(',')).CountBy(row => row[2] + row[3]).ToDictionary();
        var ratio = (double)cells["positiveyes"] * cells["negativeno"] / (cells["positiveno"] * cells["negativeyes"]);
        var effects = ReadFindings().Effects[0];
        Assert.Equal(ratio, effects.Alone[0].Ratio!.Value, 1e-6);
        Assert.Equal(new GroupSize(11, cells["positiveyes"]), effects.Subgroups[1].Score.Size);
        Assert.NotNull(effects.Subgroups[1].Figure);
    }

    [Fact]
    public void A_small_test_set_has_its_exact_figure()
    {
        Simulate(DraftTable("--outcome response", hasTestSet: true));

        var tested = ReadPredictions(ReadFindings()).Rows.Where(row => row.Split == PredictionTable.Test).ToList();
        var scored = PredictionTable.Score(tested);
        Assert.Equal(16, tested.Count);
        Assert.Equal(RocAuc.Of(scored.Scores, scored.Outcome)!.Value, ReadFindings().Figures.Find(FigureKind.TestSet)!.Value!.Value, 1e-9);
        AssertNamesNoFederation(ReadPage(FileAudiences.NameOwnReport(Results, ResultsProtocol.Read(Results))));
    }

    [Fact]
    public void Under_a_policy_it_keeps_its_protection_and_has_no_further_files()
    {
        var study = DraftTable("--event death --time months");
        Simulate(study);
        Directory.Move(Results, PathOf("local"));
        Simulate(study, "--policy", DefaultPolicy.Name);

        var report = ReadPage(ReportWriter.FileName);
        Assert.Contains("secret weight", report);
        Assert.DoesNotMatch("federated learning|secure aggregation|They exchanged|masked sums", report);
        var files = ListFiles(Results).Where(file => !file.StartsWith("totals.csv", StringComparison.Ordinal));
        Assert.All(files, file => Assert.Contains(ListFiles(PathOf("local")), same => $"{same},".StartsWith($"{file},")));
    }

    private static IEnumerable<string> ListFiles(string folder) =>
        from file in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
        let name = Path.GetRelativePath(folder, file)
        where !name.StartsWith("state", StringComparison.Ordinal)
        select Path.GetExtension(name) == ".csv" ? $"{name} {File.ReadLines(file).First()}" : name;

    private static void AssertNamesNoFederation(string text)
    {
        var found = Regex.Matches(text, @"(?i).{0,60}(hospital(?!')|federat|aggregation|coordinator|Gaussian).{0,40}");
        Assert.True(found.Count == 0, string.Join('\n', found));
    }

    private void AssertIsLocal(DraftedStudy study, params string[] settings)
    {
        var terminal = study.Check().Text + Simulate(study, settings);

        var findings = ReadFindings();
        var overall = findings.Figures.Find(FigureKind.Overall)!;
        var patients = PredictionTable.Score(ReadPredictions(findings).WithoutFolds().TestRows(ScopeNames.Pooled));
        Assert.Equal(MetricSet.For(ResultsProtocol.Read(Results).Task).Primary.Compute(patients)!.Value, overall.Value!.Value, 1e-6);
        Assert.Single(findings.AllFigures.Arms.DistinctBy(arm => (arm.Value, arm.Low, arm.High)));
        Assert.Single(StudyFiles.Read(Results)!.Results.Runs, run => run.Seconds > 0);
        StoredRecord.AssertSuffices(Results);
        Assert.Empty(JsonSchemaCheck.FindFaults("findings.schema.json", Path.Combine(Results, ReportFindings.FileName)));
        Assert.Contains(findings.SampleSize!.Answer.Headline, terminal);
        Assert.DoesNotMatch("(?i)withheld", terminal + ReadPage(FileAudiences.MembersReport));
        string[] pages = [FileAudiences.MembersReport, ReportWriter.FileName, "passport/card.html"];
        AssertNamesNoFederation(terminal + string.Concat(pages.Select(ReadPage)));
    }

    private ReportFindings ReadFindings() => ReportFindings.ReadOwn(Results, ResultsProtocol.Read(Results));

    private PredictionTable ReadPredictions(ReportFindings findings) => PredictionsCsv.Read(
        Path.Combine(Results, PredictionsCsv.FolderName, PredictionsCsv.FileName(ArmNames.Federated, findings.Model, seed: 42)));

    private string ReadPage(string name) => Regex.Replace(File.ReadAllText(Path.Combine(Results, name)), "(?s)<style.*?</style>|<.*?>", "");

    private string Simulate(DraftedStudy study, params string[] settings)
    {
        var run = study.Run(["simulate", study.File, "--data", Folder, "--out", Results, "--set", "reporting.bootstrap=20", .. settings]);
        AssertPasses(run);
        return run.Text;
    }

    private DraftedStudy DraftTable(string options, bool hasTestSet = false)
    {
        var rows = Enumerable.Range(0, Patients).Select(WritePatient).Prepend("patient,age,node,response,subtype,size,months,death,split");
        File.WriteAllLines(PathOf("table.csv"), hasTestSet ? rows : rows.Select(row => row[..row.LastIndexOf(',')]));
        var study = Create();
        study.Draft(["--table", PathOf("table.csv"), .. options.Split(' ')]);
        return study;
    }

    /// <summary>Remainders by different primes serve as independent values.</summary>
    private static string WritePatient(int number)
    {
        var age = 40 + (number * 7 % 41);
        var node = number % 6 == 0 ? "positive" : "negative";
        var response = age + (number * 11 % 53) > 86 ? "yes" : "no";
        var months = 90 - age + (number * 13 % 59);
        var death = number % 7 < 4 ? 1 : 0;
        var split = number % 4 == 0 ? "test" : "train";
        return $"P{number},{age},{node},{response},{"abc"[number % 17 % 3]},{age + (number * 5 % 37)},{months},{death},{split}";
    }
}
