using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>Each test falsifies a copy of what one real study left, and expects a rule to notice.</summary>
public sealed class ShapeRuleTests : FolderTests, IClassFixture<ShapeRuleTests.TrueStudy>
{
    private const string Report = "results/report.html";
    private const string Predictions = "results/predictions/federated-L-BFGS-seed42.csv";

    private readonly StudyTrail trail;

    public ShapeRuleTests(TrueStudy study)
    {
        trail = study.Trail with { Folder = Folder };
        foreach (var file in Directory.GetFiles(study.Trail.Folder, "*", SearchOption.AllDirectories))
            Write(Path.GetRelativePath(study.Trail.Folder, file), File.ReadAllText(file));
    }

    [Fact]
    public void The_true_output_breaks_no_rule() => Assert.Empty(ShapeRules.Judge(trail));

    [Theory]
    [InlineData(nameof(FigureRule), Report, @"reached AUC 0\.\d", "reached AUC 0.4")]
    [InlineData(nameof(FigureRule), Report, @"Over all (\d)", "Over all 9$1")]
    [InlineData(nameof(FigureRule), "results/summary.csv", @"site:h01,auc,0\.\d", "site:h01,auc,0.4")]
    [InlineData(nameof(FigureRule), "results/summary.csv", @"test-set,auc,0\.\d", "test-set,auc,0.4")]
    [InlineData(nameof(FigureRule), "results/summary.csv", @"external,auc,0\.\d", "external,auc,0.4")]
    [InlineData(nameof(FigureRule), Report, @"(On the test set[^<]*it reached) 0\.\d", "$1 0.4")]
    [InlineData(nameof(HeadlineRule), Report, "reached", "has")]
    [InlineData(nameof(HeadlineRule), Report, "On the test set[^<]*", "")]
    [InlineData(nameof(HeadlineRule), Report, "(?s)(On the test set[^<]*)(.*?)(Over all[^<]*)", "$3$2$1")]
    [InlineData(nameof(SummaryRule), Report, "<p>Outcome: ", "<p>The model predicts ")]
    [InlineData(nameof(SummaryRule), Report, "model on clinical data", "model on slides")]
    [InlineData(nameof(SummaryRule), Report, "For research only", "No external validation")]
    [InlineData(nameof(SummaryRule), Report, "<p class=\"caveat\">", "<p class=\"headline\">Use it in the clinic.</p>$0")]
    [InlineData(nameof(SplitRule), Predictions, "h01,out-of-fold", "h01,test")]
    [InlineData(nameof(SplitRule), Predictions, "h01,test", "h01,out-of-fold")]
    [InlineData(nameof(CountRule), Report, "study included ", "study included 1")]
    [InlineData(nameof(CountRule), Report, @"Analysed: (about )?\d+", "Analysed: 7")]
    [InlineData(nameof(SplitRule), Predictions, "P0003,.*\n", "")]
    [InlineData(nameof(SplitRule), Predictions, "P0003,.*\n", "$0$0")]
    [InlineData(nameof(SlideRule), "results/rosters/h01.csv", "P0003,", "P0003,stranger")]
    [InlineData(nameof(SlideRule), "results/rosters/h01.csv", @"(0,,yes,cross-validation),\d", "$1,1")]
    [InlineData(nameof(ExactRule), "results/findings.json", @"(truePositives"": ?)\d+", "${1}999")]
    [InlineData(nameof(ExactRule), "results/findings.json", "isExact", "wasExact")]
    [InlineData(nameof(RangeRule), Report, @">0\.(\d{3})<", ">1.$1<")]
    [InlineData(nameof(SameAnswerRule), "results/passport/passport.json", @"AUC 0\.\d", "AUC 0.4")]
    [InlineData(nameof(ModelUseRule), "predicted/predictions.csv", @",0\.", ",0.0")]
    public void A_falsified_file_breaks_its_rule(string rule, string file, string pattern, string replacement)
    {
        Write(file, Regex.Replace(File.ReadAllText(PathOf(file)), pattern, replacement));

        AssertBreaks(rule, trail);
    }

    [Theory]
    [InlineData(nameof(NoCrashRule), "simulate", 3)]
    [InlineData(nameof(ReportRule), "simulate", 1)]
    [InlineData(nameof(SameAnswerRule), "simulate", 0)]
    [InlineData(nameof(RemedyRule), "study check", 1)]
    public void A_falsified_command_breaks_its_rule(string rule, string verb, int exit)
    {
        var commands = trail.Commands.Select(command => command.Is(verb) ? new TypedCommand(verb, exit, "Something else.") : command);

        AssertBreaks(rule, trail with { Commands = [.. commands] });
    }

    [Theory]
    [InlineData("roc")]
    [InlineData("test-set-calibration")]
    public void Each_group_needs_its_own_curves(string figure)
    {
        File.Delete(PathOf($"results/figures/{figure}.svg"));

        AssertBreaks(nameof(CurveRule), trail);
    }

    [Fact]
    public void A_remedy_must_work_at_the_first_attempt()
    {
        var refusal = new TypedCommand("study check", 1, "Set quorum.sites=2");

        Assert.Empty(ShapeRules.Judge(trail with { Commands = [refusal, .. trail.Commands] }));
        AssertBreaks(nameof(RemedyRule), trail with { Commands = [refusal, refusal, .. trail.Commands] });
    }

    [Theory]
    [InlineData(9, true, true)]
    [InlineData(10, true, false)]
    [InlineData(9, false, false)]
    public void A_refusal_needs_no_remedy_only_if_every_hospital_is_too_small(int patients, bool hasEarlierPolicy, bool isExcused)
    {
        static IEnumerable<KnownPatient> Make(int count, string hospital, string mark) =>
            Enumerable.Repeat(new KnownPatient("P", hospital, mark, IsEligible: true, IsComplete: true), count);
        var refused = trail with
        {
            Shape = new StudyShape(1, [hasEarlierPolicy ? Trait.ThirdPolicy : Trait.StartingPolicy]),
            Patients = [.. Make(patients, "h01", "train"), .. Make(5, "h01", "test"), .. Make(6, "h02", "train"), .. Make(90, "x3", "")],
            Commands = [new TypedCommand("study check", 1, RemedyRule.Hopeless)],
        };

        Assert.Equal(isExcused, !new RemedyRule().Judge(refused).Any());
    }

    [Theory]
    [InlineData(nameof(SameAnswerRule), "consoles/site.html", "<p>Yes.</p>")]
    [InlineData(nameof(FindingsRule), "results/findings.json", """{"figures": []}""")]
    [InlineData(nameof(FigureRule), "results/findings.json", """{"figures": [{"kind": "hospital", "sites": ["h02"], "value": 0.4}]}""")]
    [InlineData(nameof(DifferenceRule), "results/findings.json", """{"figures": [{"kind": "minus-own-models", "value": 0.3}]}""")]
    public void A_page_with_other_answers_breaks_its_rule(string rule, string file, string text)
    {
        Write(file, text);

        AssertBreaks(rule, trail);
    }

    [Fact]
    public void A_warning_of_risks_is_false_if_the_true_risks_lie_the_other_way()
    {
        const string Notice = "<p class=\"notice\"><span>The predicted risks are too low at the external hospitals.</span></p>";
        Write(Report, File.ReadAllText(PathOf(Report)).Replace("<p class=\"caveat\">", Notice + "<p class=\"caveat\">"));

        CalibrationCheck CheckWith(double risk)
        {
            var patients = trail.Patients.Select(patient => patient with { Truth = patient.Truth! with { Risk = risk } });
            return CalibrationCheck.Read(trail with { Patients = [.. patients] }).Single(check => check.Group == StatedFigure.External);
        }

        Assert.False(CheckWith(risk: 5).IsFalse);
        Assert.True(CheckWith(risk: -5).IsFalse);
    }

    [Fact]
    public void A_model_that_beats_chance_is_a_false_claim_only_without_a_signal()
    {
        Assert.Empty(NullAnswer.Read(trail));
        Assert.Contains(NullAnswer.Read(trail with { Shape = new StudyShape(1, [Trait.Binary, Trait.NoSignal]) }), answer => answer.IsYes);
    }

    [Theory]
    [InlineData("statement", "HeadSeen 1", 80, true)]
    [InlineData("statement", "HeadSeen 1", 81, false)]
    [InlineData("statement", "RowsSent 1", 80, false)]
    [InlineData("table", "", 1, false)]
    [InlineData("update", "round 2", 80, false)]
    public void An_egress_log_may_have_only_what_the_dossier_declares(string kind, string about, int bytes, bool isDeclared)
    {
        foreach (var hospital in trail.ReadResults()!.Trains.Keys)
        {
            Write($"audits/{hospital}/dossier.json", """
                {"messages": [{"name": "update", "mostBytes": 80}, {"name": "statement", "mostBytes": 80}],
                 "statements": [{"name": "head-seen"}], "volume": {"updates": 1, "bytesUp": 80}}
                """);
            Write($"audits/{hospital}/egress.log", $$"""
                {"kind": "update", "about": "round 1", "count": 1, "bytes": 80}
                {"kind": "{{kind}}", "about": "{{about}}", "count": 1, "bytes": {{bytes}}}
                """);
        }

        Assert.Equal(isDeclared, !new EgressRule().Judge(trail).Any());
    }

    private static void AssertBreaks(string rule, StudyTrail falsified) =>
        Assert.Contains(ShapeRules.Judge(falsified), breach => breach.Rule == rule && !breach.Message.Contains("unreadable"));

    private void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(file))!);
        File.WriteAllText(PathOf(file), text);
    }

    public sealed class TrueStudy : IAsyncLifetime
    {
        private readonly TemporaryFolder folder = new();

        internal StudyTrail Trail { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Trait[] traits =
            [
                Trait.Binary, Trait.TableOnly, Trait.Three, Trait.OwnSplit, Trait.AlsoExternal, Trait.FromTable, Trait.ClinicalSignal,
                Trait.OneSlide, Trait.StartingPolicy,
            ];
            Trail = await ShapeRunner.RunAsync(new StudyShape(1, traits), folder.FullName, endsAtReport: false, CancellationToken.None);
        }

        public ValueTask DisposeAsync()
        {
            folder.Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
