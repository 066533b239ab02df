namespace Lamella.Protocols.Tests;

/// <summary>
/// Scripts draft a study and then change it with <c>--set</c>. Whatever an earlier draft took, today's draft takes too.
/// The records only grow, so they cover each release.
/// </summary>
public sealed class ReleasedSettingsTests
{
    private const string Separator = " | ";

    private static readonly string[] Hospitals = ["alder", "birch", "cedar"];

    private static readonly DraftOptions Binary = new() { Study = "trial", Site = "hospital", Outcome = "response" };

    /// <summary>A draft has the extraction of its store, and a store keeps the contract of the release that created it.</summary>
    private static readonly StudyExtraction Stored = StudyExtraction.BuiltIn with { Tissue = "structure" };

    private static readonly Dictionary<string, DraftOptions> Drafts = new()
    {
        ["survival"] = Binary with { Outcome = "", Time = "days", Event = "death" },
        ["private"] = Binary with { Epsilon = 5 },
        ["slides"] = Binary with
        {
            HasTiles = true,
            BagDimension = Stored.Dimension,
            BagContract = Stored.ContractSha256,
            Extraction = Stored,
        },
    };

    public static TheoryData<string> Kinds => [.. Drafts.Keys];

    [Theory]
    [MemberData(nameof(Kinds))]
    [Trait("Tier", "long")]
    public void A_draft_takes_every_setting_that_an_earlier_one_took(string kind)
    {
        var draft = Draft(kind);
        var record = $"test/Lamella.Protocols.Tests/Settings/{kind}.txt";
        var recorded = File.ReadAllLines(Path.Combine(SharedData.RepositoryRoot, record));

        var refused = recorded
            .SelectMany(line => ProtocolReader.Read(draft, line.Split(Separator)).Faults, (line, fault) => $"{line}: {fault}")
            .ToList();

        Assert.True(refused.Count == 0, $"Scripts with these settings would stop:\n{string.Join('\n', refused)}");
        var accepted = new SettingSamples(draft).List().Select(settings => string.Join(Separator, settings));
        RecordedLines.Compare(record, recorded.Union(accepted).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Another_head_drops_the_options_of_the_drafted_one_but_none_that_is_set()
    {
        const string Head = "models.network.model.head=weldon";

        Assert.Equal("weldon", ReadNetwork(Head).Model.Head);
        Assert.Equal("weldon", ReadNetwork(Head, "models.network.model.leaky=null").Model.Head);
        var fault = Assert.Single(ProtocolReader.Read(Draft("slides"), [Head, "models.network.model.leaky=true"]).Faults);
        Assert.Contains("no option 'leaky'", fault.Wrong);
    }

    [Theory]
    [InlineData("patience=2", 0.15, 2)]
    [InlineData("share=0.2", 0.2, 5)]
    public void A_single_key_of_early_stopping_is_completed(string setting, double share, int patience) =>
        Assert.Equal(new EarlyStopping(StoppingData.SiteHoldout, share, patience),
            ReadNetwork($"models.network.training.earlyStopping.{setting}").Training.EarlyStopping);

    private static StudyProtocol ReadNetwork(params string[] settings) =>
        ProtocolReader.Require(ProtocolReader.Read(Draft("slides"), settings), "the draft").ForModel("network");

    private static string Draft(string kind) => DraftWriter.Write([CreateTable()], Drafts[kind]).Protocol
        .Replace(DraftBuilder.Title, "A trial").Replace(DraftBuilder.Question, "Who responds?");

    private static DraftTable CreateTable()
    {
        static DraftColumn Column(string name, Func<int, object> cell) =>
            new(name, [.. Enumerable.Range(0, 300).Select(i => $"{cell(i)}")]);
        return new DraftTable("table.csv",
        [
            Column("patient", i => $"P{i}"),
            Column("hospital", i => Hospitals[i % 3]),
            Column("age", i => 40 + (i * 7 % 41)),
            Column("stage", i => $"T{1 + (i / 7 % 3)}"),
            Column("remarks", i => i == 9 ? "asked for a second opinion" : $"form {i / 11 % 2}"),
            Column("relapse", i => i % 5 < 2 ? "yes" : "no"),
            Column("response", i => i % 2 == 0 ? "yes" : "no"),
            Column("days", i => 100 + (i * 37 % 900)),
            Column("death", i => i / 13 % 2),
        ]);
    }
}
