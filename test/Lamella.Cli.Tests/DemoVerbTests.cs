using System.CommandLine;

namespace Lamella.Cli.Tests;

public sealed class DemoVerbTests : FolderTests
{
    [Theory]
    [InlineData("study.yaml")]
    [InlineData("notes.txt")]
    public async Task A_folder_with_other_files_is_refused_and_left_as_it_was(string file)
    {
        File.WriteAllText(PathOf(file), "mine");

        await Assert.ThrowsCodeAsync(ErrorCodes.OutputNotEmpty, () => DemoVerb.Create().Parse(["--out", Folder])
            .InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false }));
        Assert.Equal("mine", File.ReadAllText(PathOf(file)));
        Assert.Single(Directory.EnumerateFileSystemEntries(Folder));
    }

    [Fact]
    public void The_study_asks_for_the_bags_that_the_hospitals_make()
    {
        var bags = DemoFolder.Open(PathOf("demo")).ReadProtocol().Inputs.Bags!;
        Assert.Equal(DemoHospital.Contract.ToFeatureContract(bags.Dimension).Hash(), bags.ContractSha256);
    }

    [Fact]
    public void What_the_demos_hospitals_allow_is_what_its_study_asks_of_their_fifty_training_patients()
    {
        var demo = DemoFolder.Open(PathOf("demo"));
        var (policy, protocol) = (PolicyReader.ReadOrThrow(demo.Policy), demo.ReadProtocol());
        var hash = ProtocolEncoding.Hash(protocol);
        var study = new StudyState(hash, protocol,
            new StudyProposed(hash, "", "to show it", SiteMetrics.AskedBy(protocol), "Demo (nobody)"));
        Assert.Empty(PolicyRules.OfStudy(policy, "127.0.0.1:7443", study));
        Assert.Empty(PolicyRules.OfApproval(policy, protocol, "Demo (nobody)", "anybody", SiteMetrics.AskedBy(protocol), 50, 0));
        var update = new UpdateMade("", Bytes: 10_000, Samples: 50, FirstStep: 0, Steps: 1, null, null, 0, 0);
        Assert.Null(PolicyRules.OfUpdate(policy, study, round: 1, update));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("65")]
    [InlineData("two")]
    public void Simulate_takes_a_sensible_number_of_trainings_at_once(string parallel) =>
        Assert.NotEmpty(SimulateVerb.Create().Parse(["s.yaml", "--data", "d", "--out", "o", "--parallel", parallel]).Errors);
}
