namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Three hospitals whose measurements show the hospital as well as the disease. Where hospitals also differ in outcome, a model can predict
/// by recognising them: the report warns.
/// </summary>
public class HospitalShortcutTests : FolderTests
{
    private const int Patients = 300;

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_model_that_recognises_hospitals_is_found_out_and_scaling_at_each_site_mends_it()
    {
        var confounded = await RunAsync("confounded", [0.1, 0.5, 0.9], "declared");
        Assert.All([ShortcutNames.Signature, ShortcutNames.Hospital], name => Assert.True(Shortcut(confounded, name).Low > 0.5));
        var site = await RunAsync("confounded", [0.1, 0.5, 0.9], "site");
        Assert.InRange(Federated(site, ScopeNames.MeanOfSites), 0.7, 1);
        Assert.InRange(Federated(confounded, ScopeNames.Pooled), Federated(site, ScopeNames.Pooled) + 0.05, 1);
    }

    [Fact]
    public async Task Hospitals_that_differ_in_their_measurements_alone_raise_no_alarm()
    {
        var comparisons = await RunAsync("balanced", [0.5, 0.5, 0.5], "declared");
        Assert.True(Shortcut(comparisons, ShortcutNames.Signature).Low > 0.5);
        Assert.False(Shortcut(comparisons, ShortcutNames.Hospital).Low > 0.5);
    }

    [Fact]
    public async Task One_patient_who_is_unlike_all_others_does_not_hide_that_inputs_tell_the_hospital()
    {
        var comparisons = await RunAsync("outlier", [0.5, 0.5, 0.5], "declared", firstHospitalAlso: "odd,900,0,1\n",
            "split={kind: cross-validation, folds: 2}", "seeds=[1]", "baselines={local: false, ensemble: false, pooled: false}");
        Assert.True(Shortcut(comparisons, ShortcutNames.Signature).Low > 0.5);
    }

    private static ArmFigure Shortcut(ModelFigures comparisons, string name) =>
        comparisons.Shortcuts!.Value.Single(s => s.ArmName == name);

    private static double Federated(ModelFigures comparisons, string scope) =>
        comparisons.Arms.Single(s => s.ArmName == ArmNames.Federated && RowNames.Of(s.Scope) == scope).Value!.Value;

    private async Task<ModelFigures> RunAsync(string name, double[] positiveShares, string scaling, string firstHospitalAlso = "",
        params string[] settings)
    {
        for (var hospital = 0; hospital < positiveShares.Length; hospital++)
        {
            var folder = Directory.CreateDirectory(PathOf(name, $"h{hospital}")).FullName;
            File.WriteAllText(Path.Combine(folder, "table.csv"),
                Table(hospital, positiveShares[hospital]) + (hospital == 0 ? firstHospitalAlso : ""));
            File.WriteAllText(Path.Combine(folder, "map.yaml"), "tables:\n  - {file: table.csv, patient: id}\n");
        }

        File.WriteAllText(PathOf("study.yaml"), $$"""
            study: shortcut
            title: Disease or hospital
            seeds: [1, 2, 3]
            sites: [{id: h0}, {id: h1}, {id: h2}]
            dictionary:
              - {names: [disease, stain], type: number, typical: 0.5, spread: 1, knownAt: diagnosis}
              - {name: y, type: code, codes: [0, 1], knownAt: later}
            task: {kind: binary, outcome: y, positive: 1}
            inputs: {clinical: all, standardise: {{scaling}} }
            split: {kind: seeded, testShare: 0.3}
            model: {head: logistic}
            training: {rounds: 8, roundEpochs: 1, batch: 8, optimiser: {learningRate: 0.01} }
            strategies: [{kind: lbfgs}]
            reporting: {bootstrap: 100}
            """);
        var output = PathOf($"{name}-{scaling}");
        await Simulation.Simulation.RunAsync(Study.Load(PathOf("study.yaml"), PathOf(name), settings),
            new SimulationOptions { Output = output, Parallel = 2 });
        return StudyFiles.Read(output)!.Findings.AllFigures;
    }

    /// <summary>The first column follows the disease, the second one only the hospital.</summary>
    private static string Table(int hospital, double positiveShare)
    {
        var random = new RandomStream(7, $"h{hospital}", "shortcut", 0);
        var text = new StringBuilder("id,disease,stain,y\n");
        for (var i = 0; i < Patients; i++)
        {
            var y = random.NextDouble() < positiveShare ? 1 : 0;
            text.Append($"{i},{y + random.NextGaussian():F4},{hospital + (0.6 * random.NextGaussian()):F4},{y}\n");
        }

        return text.ToString();
    }
}
