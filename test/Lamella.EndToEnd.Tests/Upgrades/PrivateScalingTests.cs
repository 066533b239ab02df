namespace Lamella.EndToEnd.Tests;

/// <summary>A protocol with differential privacy that asks for exact sums runs without them, and its earlier results open.</summary>
public sealed class PrivateScalingTests : FolderTests
{
    private const string Bags = "inputs={bags: {dimension: 8, standardise: reusable, pool: [mean, spread]}}";

    /// <summary>Either input explains a third of the risk's variance, which allows an AUC of 0.77.</summary>
    [Theory]
    [InlineData(Bags, "scale the bags")]
    [InlineData("inputs={bags: {dimension: 8, standardise: federated, pool: [mean, share]}}", "has no 'share'")]
    [InlineData("inputs.standardise=federated", "give age 'typical' and 'spread'")]
    [Trait("Tier", "long")]
    public async Task The_model_learns_without_exact_sums(string inputs, string warning)
    {
        WriteStudy(patients: 200);

        Assert.Contains(warning, await SimulateAsync(inputs));

        Assert.False(ResultsProtocol.Read(PathOf("out")).NeedsSums);
        var run = ResultsFile.ReadResults(PathOf("out", ResultsFile.ResultsName)).Runs.Single(r => r.Arm == ArmNames.Federated);
        Assert.True(run.Metrics.Single(m => m.Scope == ScopeNames.Pooled && m.Name == MetricNames.Auc).Value > 0.68);
    }

    [Fact]
    public async Task A_folder_with_unscaled_bags_opens_with_a_warning()
    {
        WriteStudy(patients: 30);
        await SimulateAsync(Bags, "privacy.scaleBags=false");

        var output = await SimulateAsync(Bags);

        Assert.Contains("leaves inputs unscaled", output);
        Assert.Contains("Nothing was changed", output);
    }

    [Fact]
    public async Task A_folder_with_exact_sums_opens_with_a_warning()
    {
        WriteStudy(patients: 30);
        var declared = TrainingWays.Of("private");
        var withSums = declared with { Inputs = declared.Inputs with { Standardise = Standardisation.Federated } };
        File.WriteAllText(PathOf(ProtocolYaml.FileName), ProtocolYaml.Write(withSums, withSums.Seeds));

        // The protocol of finished results keeps its sums, so this starts the folder as 0.2.0 does.
        await Simulation.Simulation.RunAsync(Study.LoadResults(PathOf(), PathOf("data")), new SimulationOptions { Output = PathOf("out") });
        var output = await DeployedConsortium.DoAsync("simulate", PathOf(ProtocolYaml.FileName), "--data", PathOf("data"),
            "--out", PathOf("out"));

        Assert.Contains("which epsilon does not cover", output);
    }

    private void WriteStudy(int patients)
    {
        File.WriteAllText(PathOf("study.yaml"), TrainingWays.TextOf("private").Replace("typical: 60, spread: 10, ", ""));
        foreach (var site in new[] { "north", "south", "west" })
            TrainingWays.WriteHospital(PathOf("data"), site, patients);
    }

    private Task<string> SimulateAsync(params string[] settings) => DeployedConsortium.DoAsync(["simulate", PathOf("study.yaml"),
        "--data", PathOf("data"), "--out", PathOf("out"), "--set", .. TrainingWays.Settings["private"], .. settings]);
}
