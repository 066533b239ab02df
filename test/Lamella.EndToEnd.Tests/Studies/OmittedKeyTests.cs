namespace Lamella.EndToEnd.Tests;

/// <summary>What a simulation makes of the keys that its protocol omits.</summary>
public sealed class OmittedKeyTests : FolderTests
{
    private const string Bare = """
        study: small
        title: A protocol without its protections
        seeds: [1]
        sites: [{id: north}, {id: south}, {id: west}]
        dictionary:
          - {name: age, type: number, typical: 60, spread: 10, knownAt: diagnosis}
          - {name: relapse, type: code, codes: [no, yes], knownAt: later}
        task: {kind: binary, outcome: relapse, positive: yes}
        inputs: {clinical: [age]}
        split: {kind: seeded, testShare: 0.3}
        model: {head: logistic}
        training: {rounds: 2, roundSteps: 2, batch: 16, optimiser: {kind: sgd, learningRate: 0.1}}
        strategies: [{kind: fedavg}]

        """;

    public OmittedKeyTests()
    {
        foreach (var site in DeployedConsortium.Sites)
            TrainingWays.WriteHospital(PathOf("data"), site, 40);
    }

    [Fact]
    public void A_protocol_that_a_program_builds_gets_the_defaults_of_a_file()
    {
        var written = Load(Bare);
        var built = written.Protocol with
        {
            SecureAggregation = null,
            Analyses = null,
            Reporting = new ReportingSpec(),
            Inputs = new InputSpec { Clinical = ["age"] },
        };

        var study = Study.Create(built, PathOf("data"));

        Assert.NotNull(study.Protocol.SecureAggregation);
        Assert.Equal((4, 5), (study.Protocol.Analyses!.Version!.Value, study.Protocol.Reporting.MinimumCell));
        Assert.Equal(written.ProtocolSha256, study.ProtocolSha256);
        Assert.Equal(written.ProtocolSha256, study.With(protocol => protocol with { SecureAggregation = null }).ProtocolSha256);
    }

    [Fact]
    public async Task A_folder_keeps_the_study_that_it_began_before_the_keys_had_defaults()
    {
        // Only a study on one computer can still begin with the totals of that time.
        var text = Bare.Replace("seeded, testShare: 0.3", "cross-validation").Replace(", {id: south}, {id: west}", "");
        var study = Load(text + "secureAggregation: {}\nanalyses: {version: 2}");
        var begun = study.With(study.Begun[0]);
        var options = new SimulationOptions { Output = PathOf("results") };
        var first = await Simulation.Simulation.RunAsync(begun, options);

        var again = await Simulation.Simulation.RunAsync(study, options);

        Assert.NotEqual(begun.ProtocolSha256, study.ProtocolSha256);
        Assert.Equal(begun.ProtocolSha256, again.Results.ProtocolSha256);
        Assert.Equal(first.Results.Runs.Select(run => run.ModelSha256), again.Results.Runs.Select(run => run.ModelSha256));
    }

    private Study Load(string text)
    {
        File.WriteAllText(PathOf("study.yaml"), text);
        return Study.Load(PathOf("study.yaml"), PathOf("data"));
    }
}
