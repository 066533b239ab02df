namespace Lamella.EndToEnd.Tests;

public sealed class OrderedOutcomeTests : TableDraftTests
{
    [Fact]
    public void Both_commands_for_an_ordered_outcome_work_when_pasted()
    {
        var said = DraftFrom(Write(("outcome", i => $"G{1 + (i / 3 % 4)}")));
        var commands = said.Split('\n').Where(line => line.StartsWith("  ./lamella study new", StringComparison.Ordinal)).ToList();

        Assert.Equal([3, 1], commands.ConvertAll(ReadOutcomeOfG3));

        double ReadOutcomeOfG3(string command)
        {
            Drafted.Draft([.. command.Split(' ').SkipWhile(word => word != "--table")]);
            AssertPasses(Drafted.Check());
            return CohortOf("h0").Patients.Single(patient => patient.Id == "p6").OutcomeValue;
        }
    }
}
