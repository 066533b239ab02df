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
    public void The_study_has_the_settings_that_are_drafted_for_its_hospitals()
    {
        var demo = DemoFolder.Open(PathOf("demo")).ReadProtocol();
        static DraftColumn Column(string name, Func<int, string> cell) =>
            new(name, [.. Enumerable.Range(0, DemoVerb.Hospitals.PatientsPerSite).Select(cell)]);
        ImmutableArray<DraftColumn> columns =
        [
            Column("patient", i => $"p{i}"), Column("age", i => $"{40 + (i % 37)}"), Column("ki67", i => $"{i % 53}"),
            Column("node", i => i % 3 == 0 ? "positive" : "negative"), Column("response", i => i % 2 == 0 ? "yes" : "no"),
        ];

        var draft = PastedDraft.Write([.. demo.Sites.Select(s => new DraftTable($"{s.Id}.csv", columns, s.Id.Value))],
            new DraftOptions { BagDimension = demo.Inputs.Bags!.Dimension, BagContract = demo.Inputs.Bags.ContractSha256 });

        // All of the demo's hospitals have the same codes.
        var drafted = ProtocolReader.Read(draft.Protocol, ["study=demo", "title=t", "question=q", "secureAggregation.commonCode=~",
            "reporting.tileCategories=[lesion, lymphocytes, stroma]"]).Protocol!;
        Assert.Equal(Text(drafted), Text(demo));

        string Text(StudyProtocol protocol) => System.Text.Encoding.UTF8.GetString(ProtocolEncoding.Encode(
            protocol with { Title = "", Question = "", Caution = "", Seeds = [], Sites = [], Dictionary = [] }));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("65")]
    [InlineData("two")]
    public void Simulate_takes_a_sensible_number_of_trainings_at_once(string parallel) =>
        Assert.NotEmpty(SimulateVerb.Create().Parse(["s.yaml", "--data", "d", "--out", "o", "--parallel", parallel]).Errors);
}
