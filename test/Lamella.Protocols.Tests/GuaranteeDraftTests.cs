namespace Lamella.Protocols.Tests;

/// <summary>Drafts with a guarantee, from a table of two hospitals. One has a single patient, unless a test says otherwise.</summary>
public sealed class GuaranteeDraftTests
{
    public static TheoryData<string, int> Shapes { get; } =
        new MatrixTheoryData<string, int>(["response", "subtype", "weight", "survival"], [0, 300]);

    [Theory]
    [MemberData(nameof(Shapes))]
    public void The_option_drafts_what_the_line_of_a_usual_draft_gives_and_names_no_other_model(string outcome, int features)
    {
        var options = Choose(outcome) with { BagDimension = features };
        var draft = Draft(options with { Epsilon = 8 }, small: 60);
        var switchedOn = Draft(options, small: 60).Protocol.Replace("# privacy:", "privacy:");

        Assert.Equal(ProtocolEncoding.EncodeText(Read(switchedOn)), ProtocolEncoding.EncodeText(Read(draft.Protocol)));
        Assert.DoesNotMatch("network|perturbation|adjustFor|verdict|folds: 5", draft.Protocol);
    }

    [Fact]
    public void One_patient_trains_beside_one_other_hospital_under_the_starting_policy()
    {
        var draft = Draft(Choose("response") with { Epsilon = 5 });

        Assert.Equal(2, Read(draft.Protocol).MainSites.Length);
        Assert.Empty(draft.SiteNotes);
        Assert.Contains("runs: deployed", draft.Protocol);
    }

    [Theory]
    [InlineData("response", "About 30 patients of the rarer class")]
    [InlineData("subtype", "About 40 patients of the rarest class")]
    [InlineData("weight", "About 120 patients are")]
    [InlineData("survival", "About 96 patients with the event")]
    public void A_warning_counts_the_patients_who_limit_the_study(string outcome, string words) =>
        Assert.StartsWith(words, Assert.Single(Draft(Choose(outcome) with { Epsilon = 1 }).Forecast!.Guarantee.Warnings));

    private static DraftOptions Choose(string outcome) =>
        outcome == "survival" ? new() { Time = "months", Event = "dead" } : new() { Outcome = outcome };

    private static ProtocolDraft Draft(DraftOptions options, int small = 1)
    {
        ImmutableArray<DraftColumn> columns =
        [
            Column("id", i => $"p{i}"), Column("hospital", i => i < small ? "small" : "large"), Column("age", i => $"{40 + (i * 7 % 41)}"),
            Column("response", i => i % 4 == 0 ? "yes" : "no"), Column("subtype", i => $"type {"abc"[i % 3]}"),
            Column("weight", i => $"{55 + (i * 11 % 37)}"), Column("months", i => $"{1 + (i * 13 % 59)}"),
            Column("dead", i => i % 5 == 0 ? "0" : "1"),
        ];
        return PastedDraft.Write([new DraftTable("patients.csv", columns)], options with { Site = "hospital" });
    }

    private static DraftColumn Column(string name, Func<int, string> cell) => new(name, [.. Enumerable.Range(0, 120).Select(cell)]);

    private static StudyProtocol Read(string draft) =>
        ProtocolReader.Require(ProtocolReader.Read(draft, ["title=A study", "question=Why?"]), "the draft");
}
