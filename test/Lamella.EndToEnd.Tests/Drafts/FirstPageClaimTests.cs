using System.Xml.Linq;

namespace Lamella.EndToEnd.Tests;

/// <summary>The first page claims no more than is true of patients whose outcomes have a known cause.</summary>
public sealed class FirstPageClaimTests : DraftTests
{
    private const int Features = 3;

    private static readonly FeatureContract Contract =
        new() { EncoderSha256 = "made-up", MicronsPerPixel = 1, TileSize = 100, Preprocessing = "none", Dimension = Features };

    private RandomStream random = new(11, "", "first-page", 0);

    /// <summary>Gets the log-odds of a relapse from the hospital, the standardised age, and the lesion that the slide shows.</summary>
    private delegate double Risk(string hospital, double age, double lesion);

    [Fact]
    public async Task Useless_slides_beside_a_strong_predictor_get_a_figure_of_their_own()
    {
        var outcome = await RunAsync([("only", 120)], (_, age, _) => 2.5 * age);

        var findings = outcome.Findings;
        Assert.Contains("the model on slides and clinical data reached", findings.Accuracy!.Headline);
        Assert.InRange(findings.Headline!.Value!.Value, 0.8, 1);
        Assert.InRange(findings.Figures.Find(FigureKind.ClinicalModel)!.Value!.Value, 0.8, 1);
        Assert.InRange(findings.Figures.Find(FigureKind.SlidesAlone)!.Value!.Value, 0.3, 0.62);
        Assert.NotEqual(VerdictKind.Better, findings.Slides!.Verdict);
        Assert.Equal("Outcome: relapse (yes against no).", ReadSummary(outcome).Element("p")!.Value);
        Assert.Contains("Slides alone", ReadSummary(outcome).Value);
    }

    [Fact]
    public async Task A_new_hospital_refutes_the_slides_and_its_higher_risks_are_named()
    {
        static double GetRisk(string hospital, double age, double lesion) =>
            hospital == "new" ? age - lesion + 0.5 : age + (2 * lesion) - 2.5;

        var outcome = await RunAsync([("first", 90), ("second", 90), ("new", 130)], GetRisk, "--external", "new");

        var findings = outcome.Findings;
        Assert.Equal(FigureKind.External, findings.Headline!.Kind);
        Assert.Equal(VerdictKind.Better, findings.Figures.Find(FigureKind.SlideRatio)!.Verdict);
        Assert.StartsWith("No: at the external hospitals", findings.Slides!.Headline);
        Assert.Contains("The predicted risks are too low at the external hospitals.", ReadSummary(outcome).Value);

        var limits = PassportFolder.Open(Path.Combine(outcome.Folder, "passport")).Passport.Limits;
        Assert.Contains("The predicted risks are too low at the external hospitals.", limits);
        Assert.Contains(limits, limit => limit.EndsWith(findings.Slides.Headline));

        var relapses = File.ReadLines(PathOf("table.csv")).Count(row => row.Contains(",new,") && row.EndsWith("yes"));
        Assert.Equal(relapses / 130.0, findings.Groups[1].Curves.ObservedExpected[0].Observed.Mean, 1e-9);
        Assert.Empty(JsonSchemaCheck.FindFaults("findings.schema.json", Path.Combine(outcome.Folder, ReportFindings.FileName)));
    }

    [Theory]
    [InlineData(160, "Not confirmed at the external hospitals")]
    [InlineData(30, "no held-out figure tests it")]
    public async Task Without_a_clinical_model_the_ratio_at_the_new_hospital_decides_if_it_has_one(int patients, string headline)
    {
        static double GetRisk(string hospital, double age, double lesion) => hospital == "new" ? age : age + (2 * lesion);

        var outcome = await RunAsync([("first", 60), ("second", 60), ("new", patients)], GetRisk, "--external", "new", "--head", "linear");

        Assert.Contains(headline, outcome.Findings.Slides!.Headline);
        Assert.Equal(VerdictKind.NotShown, outcome.Findings.Slides.Verdict);
    }

    private static XElement ReadSummary(StudyOutcome outcome)
    {
        var page = XDocument.Parse(File.ReadAllText(outcome.ReportFile)).Root!;
        FirstPageRules.AssertKept(page);
        return page.Descendants("section").First();
    }

    private Task<StudyOutcome> RunAsync((string Name, int Patients)[] hospitals, Risk getRisk, params string[] options)
    {
        var bags = Directory.CreateDirectory(PathOf("bags")).FullName;
        var rows = new List<string> { "patient,hospital,age,relapse" };
        foreach (var hospital in hospitals.SelectMany(hospital => Enumerable.Repeat(hospital.Name, hospital.Patients)))
        {
            var id = $"P{rows.Count:000}";
            float[] features = [.. Enumerable.Range(0, Features).Select(_ => (float)random.NextGaussian())];
            BagFile.Write(Path.Combine(bags, id + ".h5"), new FeatureBag(id, 1, features, Contract, [0, 0]));

            var age = random.NextGaussian();
            var relapses = random.NextDouble() < 1 / (1 + Math.Exp(-getRisk(hospital, age, features[0])));
            rows.Add($"{id},{hospital},{60 + (10 * age):0},{(relapses ? "yes" : "no")}");
        }

        File.WriteAllLines(PathOf("table.csv"), rows);
        var study = Create();
        study.Draft(["--table", PathOf("table.csv"), "--bags", bags, "--site", "hospital", "--outcome", "relapse", .. options]);
        return SimulateAsync(study, "baselines={local: false, ensemble: false, pooled: false}");
    }
}
