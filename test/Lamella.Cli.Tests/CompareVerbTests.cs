using System.CommandLine;

namespace Lamella.Cli.Tests;

public sealed class CompareVerbTests : FolderTests
{
    private static readonly string Sample = Path.Combine(SharedData.RepositoryRoot, "samples", "camelyon16.yaml");

    [Fact]
    public void Results_stand_side_by_side_and_only_what_differs_in_the_protocols_is_named()
    {
        WriteStudy("a", MetricNames.Auc, 0.9);
        WriteStudy("b", MetricNames.Auc, 0.8, "training.rounds=5", "strategies.FedProx.mu=0.5");

        var text = Run(PathOf("a"), PathOf("b"));

        Assert.Matches(@"federated \(FedAvg\) +0\.900 \(0\.850\.\.0\.950\) +0\.800 \(0\.750\.\.0\.850\)", text);
        Assert.Matches("verdict +better +better", text);
        Assert.Contains("[2]: It is lower than [1] by more than chance: -0.100 (-0.171 to -0.029).", text);
        Assert.EndsWith("Differences between the protocols:\n  strategies.FedProx.mu: 0.1 | 0.5\n  training.rounds: 20 | 5\n", text);
        Assert.All(text.Split('\n'), line => Assert.True(line.Length <= 100 || line.Contains(Folder, StringComparison.Ordinal), line));
    }

    [Fact]
    public void Unfinished_studies_and_other_metrics_are_rejected_with_a_remedy()
    {
        WriteStudy("a", MetricNames.Auc, 0.9);
        WriteStudy("other", MetricNames.CIndex, 0.9);
        Directory.CreateDirectory(PathOf("begun"));

        Assert.Contains("Repeat", Assert.ThrowsCode(ErrorCodes.FileMissing, () => Run(PathOf("a"), PathOf("begun")), "begun").Remedy);
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Run(PathOf("a"), PathOf("other")), "auc", "cindex");
    }

    private static string Run(params string[] folders)
    {
        using var output = new StringWriter { NewLine = "\n" };
        CompareVerb.Create().Parse(folders).Invoke(new InvocationConfiguration { EnableDefaultExceptionHandler = false, Output = output });
        return output.ToString();
    }

    /// <summary>Writes a folder like those of the first releases, which have comparisons and no findings.</summary>
    private void WriteStudy(string name, string metric, double value, params string[] overrides)
    {
        var protocol = ProtocolReader.ReadOrThrow(Sample, overrides);
        var hash = ProtocolEncoding.Hash(protocol);
        var figure = new ArmFigure(ArmId.Federated("FedAvg"), PatientScope.Overall)
        {
            Value = value,
            Low = value - 0.05,
            High = value + 0.05,
            Seeds = 5,
            Patients = 129,
        };
        var difference = new ArmDifference("FedAvg", new ArmId(ArmKind.OwnModels)) { Value = 0.02, Verdict = VerdictKind.Better };
        var comparisons = new ModelFigures(protocol.Study, hash, metric) { Arms = [figure], Differences = [difference] };
        ResultsFile.Write(PathOf(name, ResultsFile.ResultsName), new StudyResults(protocol.Study, hash, []));
        File.WriteAllText(PathOf(name, ComparisonsImport.FileName), JsonSerializer.Serialize(comparisons, ResultsFile.Options));
        File.WriteAllText(PathOf(name, ProtocolYaml.FileName), ProtocolYaml.Write(protocol, protocol.Seeds));
        File.WriteAllText(PathOf(name, ReportWriter.FileName), "");
    }
}
