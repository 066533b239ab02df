using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>Nobody is negative for lack of an outcome. Each hospital has 80 patients.</summary>
public sealed class OpenOutcomeTests : TableDraftTests
{
    [Theory]
    [InlineData("CR,SD,PD,N/E,awaiting scan", "--positive CR", 48, "Negative: PD (48), SD (48)")]
    [InlineData("yes,no,ASKU,NAVU", "", 40, "excluded: ASKU (60), NAVU (60)")]
    [InlineData("1,0,moved away,88", "", 40, "excluded: 88 (60), moved away (60)")]
    [InlineData("1,0,0,-1", "--positive 1", 60, "Negative: 0 (120)")]
    [InlineData("N1,N0,N2,NX", "--positive N1 N2", 60, "Positive: N1 (60), N2 (60)")]
    [InlineData("CR,SD,PD,NE", "--positive CR --include outcome=CR,SD,PD,NE", 80, "Negative: NE (60), PD (60), SD (60)")]
    [InlineData("CR,SD,PD,see letter", "--positive CR", 80, "--include outcome=CR,PD,SD,\"see letter\"")]
    [InlineData("adeno,squamous,NE,NE", "", 80, "Classes: NE (120), adeno (60), squamous (60)")]
    [InlineData("6,7,8,9", "--positive 6", 80, "9 (60)")]
    [InlineData("dead,alive,lost to follow-up,pending", "--time months --event outcome=dead", 60, "Censored: alive (60), lost to")]
    [InlineData("2,1,1,99", "--time months --event outcome=2", 60, "excluded: 99 (60)")]
    public void A_draft_names_every_code_and_excludes_those_of_no_class(string codes, string options, int patients, string note)
    {
        var cells = codes.Split(',');
        var printed = DraftFrom(Write(("months", i => 3 + (i * 11 % 53)), ("outcome", i => cells[i % cells.Length])), options);

        Assert.Contains(note, printed);
        Assert.Equal(patients, CohortOf("h0").Train.Length);
        Assert.DoesNotContain("seems unknown", Drafted.Check().Output);
    }

    [Theory]
    [InlineData(2, "")]
    [InlineData(0, "seen")]
    public void An_unticked_box_of_an_empty_form_is_no_answer(int statusOfFilled, string remark)
    {
        // Of five patients, one has an empty form, and one a missing-data code.
        var table = Write(("entry_complete", _ => 2), ("remark", i => i % 5 == 0 ? "" : remark), ("spread___1", i => i % 5 == 1 ? 1 : 0),
            ("spread___2", i => i % 5 == 2 ? 1 : 0), ("spread___unk", i => i % 5 == 3 ? 1 : 0),
            ("course_complete", i => i % 5 == 0 ? 0 : statusOfFilled));
        var printed = DraftFrom(table, "--outcome spread___1");

        Assert.Contains("empty form (96)", printed);
        Assert.Equal(statusOfFilled == 0, printed.Contains("'course_complete' marks as incomplete"));
        Assert.Equal(48, CohortOf("h0").Train.Length);

        File.WriteAllText(MapOf("h0"), Regex.Replace(File.ReadAllText(MapOf("h0")), "missingIn:.*\n.*\n", ""));
        AssertRemedyExcludes(32);
    }

    [Fact]
    public void A_map_that_makes_an_open_outcome_negative_is_stopped()
    {
        DraftFrom(Write(("outcome", Outcome)));
        Write(("outcome", i => i % 12 == 0 ? "not yet assessed" : Outcome(i)));
        File.AppendAllText(MapOf("h0"), "codes: {outcome: {not yet assessed: 'no'}}\n");

        AssertRemedyExcludes(20);
    }

    private void AssertRemedyExcludes(int patients)
    {
        var (exit, printed, _) = Drafted.Check();
        Assert.Equal(1, exit);
        Assert.Contains($"counts {patients} patients as negative", printed);
        File.AppendAllText(MapOf("h0"), Regex.Match(printed, "missingIn: {.*?}").Value);
        Assert.Equal(80 - patients, CohortOf("h0").Train.Length);
    }
}
