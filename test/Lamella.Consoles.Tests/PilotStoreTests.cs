namespace Lamella.Consoles.Tests;

/// <summary>A researcher's own store, whose responders have a dot of blue pen, meets a study and a hospital.</summary>
public sealed class PilotStoreTests : ConsoleTests
{
    private const string PenWarning = "Pen ink alone predicts the outcome";

    private string Table => PathOf("data", "cases.csv");

    private string Store => PathOf("data", "pilot");

    [Fact]
    [Trait("Tier", "long")]
    public async Task Both_checks_the_report_and_the_predictions_name_the_pen()
    {
        await ExtractAsync(patients: 40);
        var study = new DraftedStudy(Cli.Commands.All, PathOf("dots.yaml"), PathOf("data"));
        study.Draft("--table", Table, "--bags", Store, "--site", "hospital", "--outcome", "response", "--head", "linear");

        Assert.Contains($"{PenWarning}: its concordance within hospitals is 1.000", study.Check().Output);

        await Terminal.DoAsync("study", "propose", study.File, "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        Assert.Contains($"WARNING  {PenWarning}", await Terminal.DoAsync("site", "check", Site.FullName, "dots", "--cohort", "all"));

        await Terminal.DoAsync("simulate", study.File, "--data", study.Data, "--out", PathOf("results"));
        Assert.Contains(PenWarning, await File.ReadAllTextAsync(PathOf("results", "report.html")));

        var predictions = Worker.TrainedModel.Open(PathOf("results")).Predict(PathOf("map.yaml"));
        var inked = predictions.Where(result => result.Warnings.Any(warning => warning.Contains("ink")));
        Assert.Equal(Enumerable.Range(0, 20).Select(i => $"P{2 * i:000}"), inked.Select(result => result.Patient));
    }

    [Fact]
    public async Task The_default_store_fits_the_default_budget_and_another_budget_spares_a_withdrawn_patient()
    {
        const string Page = "/questions/second";
        const string CorrectionHint = "a pathologist can check and correct the slides";
        await ExtractAsync(patients: 3);
        await Terminal.DoAsync("site", "cohort", "exclude", Site.FullName, "all", "P001", "--by", "Steward");
        await PutQuestionAsync(QuestionTests.Question + "\nencoder: built-in\nbudget: overnight");
        await PutQuestionAsync(QuestionTests.Question.Replace("first", "second") + "\nencoder: built-in\nbudget: thorough");
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        Task WaitAsync() => Eventually.HoldsAsync(async () => !(await steward.ReadAsync(Page)).Contains("Preparing your slides"));

        Assert.Contains("Your slides are extracted", await steward.ReadAsync("/questions/first"));
        Assert.DoesNotContain(CorrectionHint, await steward.ReadAsync("/questions/first"));
        Assert.Matches("pilot.* do not fit.*instead of all tiles.*not encoded again", await steward.ReadAsync(Page));

        await steward.SendAsync(Page, $"{Page}/slides/estimate", ("slides", "slides"), ("table", "cases.csv"));
        await WaitAsync();
        await steward.SendAsync(Page, $"{Page}/slides/extraction");
        await WaitAsync();
        Assert.Contains("2 slides ready (2 new), 1 refused. No tile had to be encoded.", await steward.ReadAsync(Page));
        Assert.Contains(CorrectionHint, await steward.ReadAsync(Page));
    }

    private async Task ExtractAsync(int patients)
    {
        List<string> rows = ["patient,hospital,response"];
        for (var i = 0; i < patients; i++)
        {
            var responds = i % 2 == 0;
            var options = new PyramidOptions { MicronsPerPixel = 0.5 };
            PyramidWriter.Write(PathOf("data", "slides", $"P{i:000}.tif"), 1120, 448, new DottedTissue(i, responds), options);
            rows.Add($"P{i:000},north,{(responds ? "yes" : "no")}");
        }

        await File.WriteAllLinesAsync(Table, rows);
        Simulation.SlideFeatures.Extract(PathOf("data", "slides"), Store, table: Table);
        await File.WriteAllTextAsync(PathOf("map.yaml"), """
            tables: [{file: data/cases.csv, patient: patient}]
            slides: {file: data/pilot/slides.csv, slide: slide, patient: patient}
            bags: data/pilot/bags
            """);
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("map.yaml"));
    }

    /// <summary>Four tiles of tissue, whose edge differs for each patient, and perhaps a dot on the glass beside them.</summary>
    private sealed class DottedTissue(int patient, bool hasDot) : IRegionPainter
    {
        private readonly PlainTissue tissue = new(0, 0, 448 - patient, 448);

        public (byte Red, byte Green, byte Blue) Ground => tissue.Ground;

        public bool Paint(int x, int y, int side, Span<byte> rgb)
        {
            ReadOnlySpan<byte> ink = [20, 60, 170];
            for (var pixel = 0; hasDot && pixel < side * side; pixel++)
            {
                if (double.Hypot(x + (pixel % side) - 850, y + (pixel / side) - 224) < 200)
                    ink.CopyTo(rgb[(3 * pixel)..]);
            }

            return tissue.Paint(x, y, side, rgb) || hasDot;
        }
    }
}
