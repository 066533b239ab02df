using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>Several hospitals on one computer get the figures of their predictions, and a public report without small groups.</summary>
public sealed class PooledStudyTests : DraftTests
{
    private static readonly (string Name, int Patients)[] Hospitals = [("alder", 70), ("birch", 50), ("cedar", 40), ("elm", 3)];

    private string Results => PathOf("results");

    [Theory]
    [InlineData("--outcome response")]
    [InlineData("--outcome subtype")]
    [InlineData("--outcome size")]
    [InlineData("--event death --time months")]
    public void All_patients_train_and_get_exact_figures(string options)
    {
        var terminal = Simulate(DraftTable(options));

        var members = ReadMembers();
        var predicted = ReadTable(PredictionsCsv.FolderName, $"federated-{members.Model}");
        var overall = members.Figures.Find(FigureKind.Overall)!;
        Assert.Equal(163, overall.Patients);
        Assert.Equal(Measure(predicted.TestRows(ScopeNames.Pooled)), overall.Value!.Value, 1e-6);
        Assert.Equal(Math.Round(overall.Value.Value, 3), ReadPublic().Figures.Find(FigureKind.Overall)!.Value!.Value, 5e-4);
        var shown = ReadPublic().AllFigures.Arms.Select(arm => arm.Value).OfType<double>().Where(value => value > 0.01);
        Assert.All(shown, value => Assert.Equal(Math.Round(value, 3), value));
        var rates = ReadPublic().Groups[0].Curves.Rates.Where(rate => rate.Counts is not null);
        Assert.All(rates, rate =>
        {
            var counts = rate.Counts!.Value;
            var sensitivity = counts.TruePositives / (counts.TruePositives + counts.FalseNegatives);
            Assert.Equal(Math.Round(sensitivity, 2, MidpointRounding.AwayFromZero), rate.Sensitivity!.Mean);
        });
        Assert.Equal([70, 50, 40, 3], members.Groups[0].CharacteristicsByHospital!.Value.Select(hospital => hospital.Patients));
        Assert.Equal(3, members.AllFigures.OverOwn!.Hospitals);
        Assert.NotNull(members.AllFigures.FindShortcut(ArmKind.HospitalShortcut));
        Assert.Null(ReadPublic().Groups[0].CharacteristicsByHospital);

        StoredRecord.AssertSuffices(Results);
        Assert.Empty(JsonSchemaCheck.FindFaults("findings.schema.json", Path.Combine(Results, FileAudiences.MembersFindings)));
        AssertNamesNoFederation(terminal + ReadPage(ReportWriter.FileName) + ReadPage("passport/card.html"));
        AssertNamesNoFederation(ReadPage(FileAudiences.MembersReport));
        Assert.DoesNotContain("withheld", ReadPage(FileAudiences.MembersReport), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void A_hospital_that_is_left_out_tests_the_model_of_a_study_without_it()
    {
        Simulate(DraftTable("--outcome response"));
        var members = ReadMembers();
        var folds = Enumerable.Range(1, 4).Select(fold => ReadTable("left-out", $"left-out-{fold}")).ToList();
        var own = Hospitals[..3].Select(hospital => ReadTable("left-out", $"local-{hospital.Name}")).ToList();

        // Van Elteren's weight is the comparable pairs over the patients.
        var weights = folds.ConvertAll(fold => fold.Rows.Sum(row => row.Outcome) * fold.Rows.Average(row => 1.0 - row.Outcome));
        double Average(Func<PredictionTable, double> measure) =>
            folds.Zip(weights, (fold, weight) => weight == 0 ? 0 : weight * measure(fold)).Sum() / weights.Sum();
        double MeasureOthers(SiteId site) =>
            own.Where(model => model.ArmId.Site != site).Average(model => Measure(model.TestRows(ScopeNames.Site(site))));
        Assert.Equal(Average(fold => Measure(fold.Rows)), members.AllFigures.LeftOut!.Value!.Value, 1e-9);
        var gain = Average(fold => Measure(fold.Rows) - MeasureOthers(fold.Rows[0].Site));
        Assert.Equal(gain, members.AllFigures.Elsewhere!.Value!.Value, 1e-9);
        Assert.StartsWith("At hospitals that were left out in turn", members.Elsewhere!.Sentences[0]);

        Directory.Delete(Results, recursive: true);
        Simulate(DraftTable("--outcome response"), "sites.birch.role=external");
        var external = ReadTable(PredictionsCsv.FolderName, $"federated-{members.Model}").TestRows("site:birch");
        Assert.All(external.Zip(folds[1].TestRows("site:birch")), pair => Assert.Equal(pair.First.Scores[0], pair.Second.Scores[0], 1e-5));
        Assert.StartsWith("At the external hospitals", ReadMembers().Elsewhere!.Sentences[0]);
        Assert.Equal(Measure(external), ReadMembers().Figures.Find(FigureKind.External)!.Value!.Value, 1e-6);
    }

    [Fact]
    public void All_public_curves_of_two_classes_count_whole_ranges()
    {
        Simulate(DraftTable("--outcome response"));

        var group = ReadPublic().Groups[0];
        var curves = group.Curves.Classes[0];
        var above = curves.Roc.Select(point => (int)Math.Round((point.X * group.Outcomes[0]) + (point.Y * group.Outcomes[1]))).ToList();
        Assert.InRange(above.Zip(above.Skip(1), (before, after) => after - before).Min(), 5, 9);
        var tables = group.Curves.Rates.Select(rates => rates.Counts!.Value);
        Assert.All(tables, calls => Assert.Contains((int)(calls.TruePositives + calls.FalsePositives), above));
        Assert.All(curves.Calibration.Index(), one => Assert.Contains(curves.Calibration[one.Index..].Sum(own => own.Patients), above));
        Assert.Null(group.CharacteristicsByOutcome);
        Assert.True(ReadMembers().Groups[0].Curves.Classes[0].Roc.Length > curves.Roc.Length);
    }

    [Fact]
    public void A_public_survival_curve_is_that_of_the_members_in_steps_of_several_patients()
    {
        Simulate(DraftTable("--event death --time months"));

        foreach (var (shown, exact) in ReadPublic().Effects[0].Curves.Zip(ReadMembers().Effects[0].Curves))
        {
            var leaving = shown.Points.Zip(shown.Points.Skip(1), (before, after) => before.AtRisk - after.AtRisk).ToList();
            Assert.True(leaving.Count > 3);
            Assert.DoesNotContain(leaving.Append(shown.Points[^1].AtRisk), patients => patients is > 0 and < 5);
            foreach (var point in shown.Points)
                Assert.Equal(exact.Points.Last(step => step.Time <= point.Time).Survival, point.Survival, 5.1e-4);
        }
    }

    [Fact]
    public void The_public_gets_no_ratio_of_a_rare_code_and_no_time_of_one_patient()
    {
        // Three of the forty patients with positive nodes die, and a patient's time has two decimals.
        var rows = Enumerable.Range(0, 160).Select(i =>
        {
            var isPositive = i % 4 == 0;
            var hasDied = isPositive ? i < 12 : i % 7 < 3;
            var node = isPositive ? "positive" : "negative";
            return $"P{i},h{i % 3},{40 + (i * 7 % 41)},{node},{10.13 + (i * 13 % 59):0.00},{(hasDied ? 1 : 0)}";
        });
        var study = DraftRows("patient,hospital,age,node,months,death", rows, "--event death --time months");
        Simulate(study, "analyses.adjustFor=[age, node]");

        double? ReadRatio(ReportFindings record, string name) => record.Effects[0].Alone.Single(term => term.Name == name).LogRatio;
        Assert.NotNull(ReadRatio(ReadMembers(), "node"));
        Assert.Null(ReadRatio(ReadPublic(), "node"));
        Assert.Null(ReadPublic().Effects[0].Adjusted.Single(term => term.Name == "node").LogRatio);
        Assert.NotNull(ReadRatio(ReadPublic(), "age"));

        var exact = ReadMembers().Groups[0];
        var shown = ReadPublic().Groups[0];
        Assert.Equal(0.13, exact.MedianSurvival!.Value % 1, 1e-4);
        Assert.Equal(Math.Round(exact.MedianSurvival.Value), shown.MedianSurvival);
        Assert.Equal(Math.Round(exact.MedianFollowUp!.Value), shown.MedianFollowUp);
    }

    [Fact]
    public void A_group_of_a_few_patients_leaves_the_report_to_the_members()
    {
        Simulate(DraftTable("--outcome response"), "sites.elm.role=external");

        var audiences = File.ReadAllText(Path.Combine(Results, SharingNote.FileName)).Split("## ");
        Assert.DoesNotContain("- `", audiences[1]);
        Assert.Contains("for members only", ReadPage(ReportWriter.FileName));
    }

    [Fact]
    public void A_hospital_of_five_shows_no_figure_where_it_hides_one_of_a_single_patient()
    {
        Simulate(DraftTable("--outcome size", [("alder", 70), ("birch", 50), ("cedar", 5), ("elm", 1)]));

        Assert.NotNull(ReadMembers().Figures.Find(new SiteId("cedar")));
        Assert.Null(ReadPublic().Figures.Find(new SiteId("cedar")));
    }

    [Fact]
    public void Hospitals_refuse_it_and_name_the_line()
    {
        var study = DraftTable("--outcome response");

        var refusal = Assert.Throws<LamellaException>(() => Simulate(study, "--policy", DefaultPolicy.Name));

        Assert.Contains("Remove the line 'oneComputer'", refusal.Remedy);
    }

    private static void AssertNamesNoFederation(string text)
    {
        var found = Regex.Matches(text, @"(?i).{0,60}(federat|aggregation|coordinator|mask|Gaussian|consortium|simulat(?!e )).{0,40}");
        Assert.True(found.Count == 0, string.Join('\n', found));
    }

    /// <summary>Remainders by different primes serve as independent values.</summary>
    private static string WritePatient(string hospital, int number)
    {
        var age = 40 + (number * 7 % 41);
        var node = number % 4 == 0 ? "positive" : "negative";
        var response = age + (number * 11 % 53) > 86 ? "yes" : "no";
        var months = 90 - age + (number * 13 % 59);
        var death = number % 7 < 4 ? 1 : 0;
        return $"P{number},{hospital},{age},{node},{response},{"abc"[number % 17 % 3]},{age + (number * 5 % 37)},{months},{death}";
    }

    private double Measure(IEnumerable<PredictionRow> rows) => MetricSet.For(ResultsProtocol.Read(Results).Task).Primary
        .Compute(PredictionTable.Score([.. rows.Select(row => row with { Group = null })]))!.Value;

    private ReportFindings ReadMembers() => ReportFindings.ReadOwn(Results, ResultsProtocol.Read(Results));

    private ReportFindings ReadPublic() => ReportFindings.Read(Results, ResultsProtocol.Read(Results));

    private PredictionTable ReadTable(string folder, string arm) => PredictionsCsv.Read(Path.Combine(Results, folder, $"{arm}-seed42.csv"));

    private string ReadPage(string name) => Regex.Replace(File.ReadAllText(Path.Combine(Results, name)), "(?s)<style.*?</style>|<.*?>", "");

    private string Simulate(DraftedStudy study, params string[] settings)
    {
        var run = study.Run(["simulate", study.File, "--data", Folder, "--out", Results, "--set", "reporting.bootstrap=20", .. settings]);
        AssertPasses(run);
        return run.Text;
    }

    private DraftedStudy DraftTable(string options, (string Name, int Patients)[]? hospitals = null)
    {
        hospitals ??= Hospitals;
        var rows = hospitals.SelectMany(hospital => Enumerable.Repeat(hospital.Name, hospital.Patients)).Select(WritePatient);
        return DraftRows("patient,hospital,age,node,response,subtype,size,months,death", rows, options);
    }

    private DraftedStudy DraftRows(string header, IEnumerable<string> rows, string options)
    {
        File.WriteAllLines(PathOf("table.csv"), rows.Prepend(header));
        var study = Create();
        study.Draft(["--table", PathOf("table.csv"), "--site", "hospital", "--force", .. options.Split(' ')]);
        File.AppendAllText(study.File, "oneComputer: true\n");
        return study;
    }
}
