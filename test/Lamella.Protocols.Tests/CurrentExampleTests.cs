using System.Text.RegularExpressions;

namespace Lamella.Protocols.Tests;

/// <summary>The protocols that users copy have the settings of today's drafts.</summary>
public sealed partial class CurrentExampleTests
{
    private static readonly string[] Hospitals = ["alder", "birch", "cedar"];

    /// <summary>Results and approvals of drafts rely on their hashes.</summary>
    [Theory]
    [InlineData("response.yaml", "a69de01084c8e44f", "5f0938826a3f6ef0")]
    [InlineData("response-private.yaml", "16194182d6ec59fa", "77a34bb7ebb21d92")]
    [InlineData("slides.yaml", "2e3470bd9225a1a6", "af1680c17414fc66")]
    public void A_sample_for_hospitals_is_a_current_draft_and_keeps_its_hash(string file, string hash, string ofThirdVersion)
    {
        var sample = ProtocolReader.ReadOrThrow(Locate($"samples/{file}"));

        AssertIsDraft(sample);
        Assert.StartsWith(hash, ProtocolEncoding.Hash(sample));
        Assert.StartsWith(ofThirdVersion, ProtocolEncoding.Hash(ProtocolReader.ReadFile(Locate($"samples/{file}")).Begun[^1]));
    }

    [Fact]
    public void A_draft_of_0_6_0_whose_result_chose_its_model_keeps_its_hash()
    {
        string[] earlier = ["primary=result", "models.network.model.averageWith=~", "analyses.version=2", "analyses.exact=true"];

        var reading = ProtocolReader.ReadFile(Locate("samples/slides.yaml"), earlier, mayBeFinished: true);

        Assert.StartsWith("fc36999f65c0c7dd", ProtocolEncoding.Hash(reading.Begun[0]));
    }

    [Theory]
    [InlineData("docs/reference/study-protocol.md")]
    [InlineData("docs/guides/researcher/csharp.md")]
    public void The_example_of_a_page_is_a_current_draft(string page)
    {
        var example = WholeProtocol().Match(File.ReadAllText(Locate(page))).Value;

        AssertIsDraft(ProtocolReader.ParseOrThrow(example, page));
    }

    [Fact]
    public void The_starting_policy_accepts_the_composed_head_of_the_sample_with_slides()
    {
        var sample = ProtocolReader.ReadOrThrow(Locate("samples/pcam-slides.yaml"), ["training.batch=16"]);

        Assert.Empty(PolicyObjections.OfProtocol(StartingPolicy.Agreed, sample));
    }

    private static void AssertIsDraft(StudyProtocol example)
    {
        var draft = DraftLike(example);

        // Names and variables are the author's own, and thresholds follow from her patients. All else must be as drafted.
        var expected = draft with
        {
            Study = example.Study,
            Title = example.Title,
            Question = example.Question,
            Caution = example.Caution,
            Dictionary = example.Dictionary,
            Task = example.Task,
            Inputs = draft.Inputs with { Clinical = example.Inputs.Clinical },
            Analyses = draft.Analyses! with
            {
                AdjustFor = example.Analyses?.AdjustFor,
                Subgroups = example.Analyses?.Subgroups,
                Thresholds = example.Analyses?.Thresholds,
            },
        };
        Assert.Equal(Encoding.UTF8.GetString(ProtocolEncoding.Encode(expected)), Encoding.UTF8.GetString(ProtocolEncoding.Encode(example)));
        Assert.Empty(PolicyObjections.OfProtocol(StartingPolicy.Agreed, example));
    }

    private static StudyProtocol DraftLike(StudyProtocol example)
    {
        var options = new DraftOptions
        {
            Outcome = "response",
            BagDimension = example.Inputs.Bags?.Dimension ?? 0,
            Epsilon = example.Privacy?.Epsilon,
        };
        var draft = PastedDraft.Write([.. Hospitals.Select(ReadTable)], options);
        return ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?"]).Protocol!;
    }

    private static DraftTable ReadTable(string hospital)
    {
        var rows = File.ReadLines(Locate($"samples/tutorial/{hospital}.csv")).Select(line => line.Split(',')).ToList();
        var columns = rows[0].Select((name, index) => new DraftColumn(name, [.. rows.Skip(1).Select(row => row[index])]));
        return new DraftTable($"{hospital}.csv", [.. columns]) { Site = hospital };
    }

    private static string Locate(string file) => Path.Combine(SharedData.RepositoryRoot, file);

    /// <summary>Matches from the key <c>study</c> to the end of its block of YAML or of its C# string.</summary>
    [GeneratedRegex("^ *study: .*?(?=```|\"{3})", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex WholeProtocol();
}
