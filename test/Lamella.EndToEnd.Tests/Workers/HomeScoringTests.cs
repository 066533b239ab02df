namespace Lamella.EndToEnd.Tests;

public class HomeScoringTests
{
    [Fact]
    public async Task A_site_scores_at_home_what_a_simulated_study_says_of_it()
    {
        // The hospital draws its test patients in secret, so there must be enough for intervals whatever is drawn.
        using var consortium = new TableConsortium(patients: 100);
        using var home = new TemporaryFolder();
        var study = Study.Load(consortium.StudyFile, consortium.Data);
        foreach (var hospital in study.TrainingSites)
            _ = new StudySecrets(new SiteFolder(home.File(hospital.Value))).Of(study.ProtocolSha256);
        study = study.WithDrawsOf(home.FullName);
        var outcome = await Simulation.Simulation.RunAsync(study, new SimulationOptions { Output = consortium.Output("out") });
        var (site, run) = (new SiteId("north"), new RunId(study.ProtocolSha256, study.Protocol.Strategies[0].Name, 1));
        var expected = outcome.Results.Runs.Where(
            r => r.Arm == ArmNames.Local(site) || (r.Arm == ArmNames.Federated && r.Strategy == run.Strategy)).OrderBy(r => r.Arm).ToList();
        var sums = study.Protocol.Sites.OrderBy(s => s.Id)
            .Select(s => new SiteDataLoader(study.Protocol, s, study.Sites[s.Id]).Load(1).Sums!).ToList();
        using (var file = File.Create(home.File("totals")))
            ColumnSums.Add(sums, CovariateLayout.Numbers(study.Protocol).Length).Write(file);

        var folder = new SiteFolder(home.File(site.Value));
        new TestCohorts(folder).Add("all", study.Sites[site].MapFile, study.Sites[site].Folder, null, null,
            TimeProvider.System.GetUtcNow());
        new TestCohorts(folder).Bind(study.ProtocolSha256, "all");
        await using var executor = new LocalExecutor(
            WorkerCommand.Find(), WorkerSandbox.Detect(), folder.FullName, TimeProvider.System)
        {
            AllowsUnconfinedWork = () => true,
        };
        using var work = new SiteWorker(folder, site, executor, new TestCohorts(folder).Service, TimeProvider.System);
        var model = Directory.EnumerateFiles(consortium.Output("out"), $"federated-{run.Strategy}*.safetensors",
            SearchOption.AllDirectories).Single();
        var order = new ScoreOrder(run, HashOf(model), HashOf(home.File("totals")), [ArmNames.Federated, ArmNames.OwnModels]);
        for (var time = 0; time < 2; time++)
        {
            var scores = await work.ScoreAsync(order, SampleStudy.StateOf(study.Protocol),
                new RoundFiles(model, null, home.File("totals")), default);
            Assert.Equal(["federated", "local"], scores.Select(s => s.Arm));
            Assert.Equal([expected[0].ModelSha256, expected[1].ModelSha256],
                [scores[0].Model, HashOf(Directory.GetFiles(folder.FullName, JobFolder.LocalModel, SearchOption.AllDirectories)
                    .Single(path => path.Contains("local", StringComparison.Ordinal)))]);
            Assert.NotEqual(expected[1].ModelSha256, scores[1].Model);
            foreach (var (run1, score) in expected.Zip(scores))
            {
                var metrics = run1.Metrics.Where(m => m.Scope == ScopeNames.Site(site)).ToList();

                // Four decimals, and bootstrap draws that nobody else can repeat.
                Assert.Equal(metrics.Select(m => new ScoredMetric(m.Name, Short(m.Value), Short(m.Low), Short(m.High))), score.Metrics);
                var table = PredictionsCsv.Read(Path.Combine(outcome.Folder, PredictionsCsv.FolderName,
                    PredictionsCsv.FileName(run1.Arm, run1.Strategy, run1.Seed)), run1.Strategy);
                var publicly = RunScorer.Evaluate(study.Protocol, table, []).Where(m => m.Scope == ScopeNames.Site(site));
                Assert.NotEqual(publicly.Select(m => Short(m.Low)), score.Metrics.Select(m => m.Low));
                Assert.Equal(metrics[0].N, score.Patients);
            }
        }
    }

    private static double? Short(double? value) => value is { } known ? Math.Round(known, 4) : null;

    private static string HashOf(string path) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));
}
