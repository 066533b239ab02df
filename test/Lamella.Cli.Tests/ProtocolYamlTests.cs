namespace Lamella.Cli.Tests;

/// <summary>Tests that a written protocol reads back as the same study.</summary>
public sealed class ProtocolYamlTests
{
    private static readonly string Samples = Path.Combine(SharedData.RepositoryRoot, "samples");

    public static TheoryData<string> Files() => [.. Directory.GetFiles(Samples, "*.yaml").Select(f => Path.GetFileName(f)!)];

    [Theory]
    [MemberData(nameof(Files))]
    public void Samples_read_back_with_the_same_hash(string file) => RequireSame(Path.Combine(Samples, file));

    [Theory]
    [InlineData("model={head: mlp, hidden: [7], dropout: 0.25}")]
    [InlineData("model={blocks: [linear: 8, activation: relu, {dropout: 0.5}, layerNorm]}")]
    [InlineData("title=\"Yes: \\\"no\\\" \\\\ # {1}, \u00E9\\n2\"", "question=null", "study=on", "sites.rumc.name=12")]
    [InlineData("training.optimiser={kind: sgd, learningRate: 1e-9, momentum: 0.5}",
        "strategies=[{kind: scaffold, optimiser: {momentum: 0}}]")]
    [InlineData("task={kind: multiclass, outcome: label}", "training.classWeights=[1, 2]", "secureAggregation.perturbation=off")]
    [InlineData("training.earlyStopping={share: 0.2, patience: 3}", "split={kind: seeded, testShare: 0.3}", "reporting.verdict={}")]
    [InlineData("inputs.standardise=none", "secureAggregation.mergeRareCodes=false")]
    public void Overrides_read_back_with_the_same_hash(params string[] overrides) =>
        RequireSame(Path.Combine(Samples, "camelyon16.yaml"), overrides);

    private static void RequireSame(string file, params string[] overrides)
    {
        var protocol = ProtocolReader.ReadOrThrow(file, overrides);
        var text = ProtocolYaml.Write(protocol, protocol.Seeds);
        var reading = ProtocolReader.Read(text);
        Assert.True(reading.Protocol is not null, $"{string.Join('\n', reading.Faults)}\n{text}");
        Assert.Equal(Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol)),
            Encoding.UTF8.GetString(ProtocolEncoding.Encode(reading.Protocol)));
    }
}
