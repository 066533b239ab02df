using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;

namespace Lamella.Consoles.Tests;

public sealed class PolicyFormTests
{
    private const string Blocks = """
        # agreed in Köln 🙂
        coordinators: ["*"]
        studies: ["a#b"]
        approval:
            names:   # the board
            - Dr A   # until May
            - Dr B
            accounts:
              - "*"  # all
        metrics:
          # vote 12
          - analyses
        privacy:     # none yet
        hours:
          from: "20:00" # after the backup
          until: "04:00"
        updates: {}
        purposes:
          - >-
            research
        # the end
        """;

    private const string Json = """
        {"coordinators":["*"],"studies":["*"],"purposes":["*"],
        "approval":{"names":["*"],"accounts":["*"]},"updates":{"minBatch":8}}
        """;

    private static readonly PolicyChoice[] Choices = [.. PolicyChoice.All, PolicyChoice.Budget, PolicyChoice.Agreement];

    public static TheoryData<string> Policies => [DefaultPolicy.CreateText("*"), Blocks, Blocks.ReplaceLineEndings("\r\n"), Json];

    [Theory]
    [MemberData(nameof(Policies))]
    public void The_form_changes_its_own_keys_and_keeps_all_others_and_every_comment(string text)
    {
        var before = Parse(text);
        var wanted = before with
        {
            Approvers = ["Dr \"Ö\": #1, x", "null"],
            RequiredApprovers = 2,
            Metrics = [SiteMetrics.TestMetrics, SiteMetrics.TileCounts],
            MinCellSize = 7,
            MinSites = 3,
            CountsConfirmedSites = true,
            MaxEpsilon = 2.5,
            Budget = 8,
            RetentionDays = 90,
            Agreement = "Agreement of 1 March: \"lung\"",
            WorkFrom = new TimeOnly(18, 0),
            WorkUntil = new TimeOnly(6, 30),
        };
        var cleared = wanted with { Metrics = [], MaxEpsilon = null, RetentionDays = null, WorkFrom = null, WorkUntil = null };
        cleared = cleared with { Agreement = null };

        var changed = Apply(text, Fill(wanted));
        var changedAgain = Apply(changed, Fill(cleared));

        Assert.Equal(text, Apply(text, Fill(before)));
        Assert.Equal(JsonSerializer.Serialize(wanted), JsonSerializer.Serialize(Parse(changed)));
        Assert.Equal(JsonSerializer.Serialize(cleared), JsonSerializer.Serialize(Parse(changedAgain)));
        Assert.All(Regex.Matches(text, "# [^\r\n]*"), comment => Assert.Contains(comment.Value, changedAgain));
    }

    [Theory]
    [InlineData("retention", "0", "Days until")]
    [InlineData("retention", "1\nconfinement: optional", "Days until")]
    [InlineData("privacy.epsilon", "2,5", "Highest epsilon")]
    [InlineData("privacy.agreement", "false", "Title and date")]
    [InlineData("privacy.agreement", "none yet", "Title and date")]
    [InlineData("privacy.budget", "", "Privacy budget")]
    [InlineData("hours", "18:00", "Hours in which")]
    public void An_invalid_choice_is_refused_by_the_label_of_its_field(string key, string typed, string label)
    {
        var fields = Fill(DefaultPolicy.Starting).ToDictionary();
        fields[key] = typed;

        var fault = Assert.Throws<LamellaException>(() => Apply(DefaultPolicy.CreateText("*"), new FormCollection(fields)));

        Assert.Matches($"{label}.* is invalid", fault.Fault);
    }

    [Fact]
    public void Only_a_new_policy_allows_counts_of_tissue_without_being_edited()
    {
        Assert.Contains(SiteMetrics.TileCounts, DefaultPolicy.Starting.Metrics);
        Assert.Empty(Parse(Json).Metrics);
    }

    internal static FormCollection Fill(SitePolicy policy) =>
        new(Choices.ToDictionary(choice => choice.Key, choice => choice.Show(policy)));

    private static string Apply(string text, IFormCollection sent) => PolicyForm.Apply(text, sent, Choices);

    private static SitePolicy Parse(string text) => PolicyReader.ParseOrThrow(text, "the policy");
}
