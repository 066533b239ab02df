using Lamella.Protocols;

namespace Lamella.Site.Tests;

public sealed class PrivacyBudgetTests : FolderTests
{
    private static readonly SiteId North = new("north");

    private PrivacyBudget Budget => new(new SiteFolder(Folder)) { GetLimit = () => 10 };

    [Fact]
    public async Task A_budget_of_ten_admits_three_studies_of_epsilon_five_and_refuses_the_fourth_for_the_same_patient()
    {
        foreach (var name in new[] { "one", "two", "three" })
        {
            Budget.RequireCovered(Study(name), ["ann", name]);
            await BookAllAsync(Study(name), "ann", name);
        }

        var refusal = Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.RequireCovered(Study("four"), ["bea", "ann"]));
        Budget.RequireCovered(Study("four"), ["bea", "one"]);
        Budget.RequireCovered(Study("three"), ["ann"]);
        Assert.Contains("for epsilon 1.9", refusal.Remedy);
        Budget.RequireCovered(Study("four", 1.9), ["ann"]);
    }

    [Fact]
    public async Task Approved_studies_count_in_full_before_they_have_ended()
    {
        StudyState[] approved = [Study("one"), Study("two"), Study("three")];
        await BookAsync(approved[0], round: 1, entry: 1, "ann");

        Budget.RequireCovered(approved[2], ["ann"], approved[..2]);
        var refusal = Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.RequireCovered(Study("four"), ["ann"], approved));

        Assert.Contains("for epsilon 1.9", refusal.Remedy);
    }

    [Fact]
    public async Task A_repeated_order_is_booked_once_and_a_step_beyond_the_budget_is_refused()
    {
        var study = Study("whole", 10);
        await BookAllAsync(study, "ann");

        await BookAsync(study, round: 1, entry: 1, "ann");

        Assert.Equal(10, Budget.GetSpent(), 1e-6);
        await Assert.ThrowsCodeAsync(ErrorCodes.BudgetSpent, () => BookAsync(study, round: 1, entry: 99, "ann"));
    }

    [Fact]
    public void A_restored_site_books_what_the_ledger_has_for_every_patient()
    {
        var protocol = Study("lost", 9).Protocol;
        var sites = protocol.Sites.Select(site => site.Id).ToList();
        var ledger = new LedgerBuilder("test", sites);
        ledger.CompleteRounds(new RunId(ledger.Propose(protocol, sites), protocol.Strategies[0].Name, 1));

        Budget.CatchUp(ledger.State, sites[0]);
        Budget.CatchUp(ledger.State, sites[0]);

        Assert.Equal(9, Budget.GetSpent(), 1e-6);
        Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.RequireCovered(Study("next"), ["anybody"]));
    }

    [Fact]
    public void A_budget_of_ten_admits_eighteen_answers_about_a_patient_and_keeps_its_promises_to_studies()
    {
        QuestionCounts counts = new([0], [30, 12], []);
        Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.Book(counts, ["ann"], Study("promised", epsilon: 10)));

        Budget.Book(counts, ["ann"]);
        Assert.Equal(1.9, Budget.GetSpent(), 0.05);
        Assert.Equal(17, QuestionCounts.CountLeft(Budget.GetSpent(), budget: 10));
        for (var answer = 2; answer <= 18; answer++)
            Budget.Book(counts with { Excluded = [answer % 3] }, ["ann"]);

        Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.Book(counts, ["bea", "ann"]));
        Budget.Book(counts with { Excluded = [9] }, ["bea"]);
    }

    [Fact]
    public void A_restored_site_books_the_answers_in_the_ledger_once()
    {
        var text = QuestionFile.FindExample("response").Encode();
        var (hash, counts) = (ProtocolEncoding.HashText(text), new QuestionCounts([0, 0, 0, 0, 0], [30, 12], [[0], [0], [0, 20, 22]]));
        LedgerEvent[] events =
        [
            new SiteEnrolled(North, "key"), new QuestionAsked(hash, text, "a test", "test"),
            new QuestionAnswered(North, 1, Head.Empty, hash, "test", "", counts),
        ];
        var ledger = events.Aggregate(new LedgerBuilder("test").State, (state, e) => state.Apply(e, 0, state.Head));

        Budget.CatchUp(ledger, North);
        Budget.CatchUp(ledger, North);

        Assert.Equal(QuestionCounts.Epsilon, Budget.GetSpent(), 1e-9);
    }

    [Fact]
    public async Task A_private_regression_books_its_epsilon_and_a_round_that_is_published_again_costs_again()
    {
        var madeUp = new MadeUpPrivateStudy("binary", seed: 1);
        var study = SampleStudy.StateOf(madeUp.Protocol);
        Task BookRoundAsync(int round, long entry) => BookAsync(study, round, entry, "ann");
        double GetSpentShare() => PrivacyAccountant.GetCost(Budget.GetSpent(), PrivacySpec.Delta) / madeUp.Method.Cost;

        var rounds = Enumerable.Range(1, madeUp.Method.Schedule.Rounds + madeUp.Method.Tally!.Rounds).ToList();
        foreach (var round in rounds.Concat(rounds))
            await BookRoundAsync(round, entry: round);
        Assert.Equal(1, GetSpentShare(), 1e-6);

        await BookRoundAsync(BlockFit.DirectionRound, entry: 100);
        Assert.Equal(1.37, GetSpentShare(), 0.01);

        // A test patient pays the whole epsilon for each report.
        foreach (var round in rounds.Skip(madeUp.Method.Schedule.Rounds))
            await BookRoundAsync(round, entry: 200 + round);
        Assert.Equal(2, GetSpentShare(), 1e-6);
    }

    [Fact]
    public async Task Without_held_out_patients_a_repeated_report_costs_only_its_share()
    {
        var protocol = new MadeUpPrivateStudy("binary", seed: 1).Protocol;
        var study = SampleStudy.StateOf(protocol with { Sites = protocol.Sites.RemoveAll(site => site.Role == SiteRole.External) });
        var method = (PrivateTraining)study.Plan.Methods[0];
        await BookAllAsync(study, "ann");

        for (var round = method.Schedule.Rounds + 1; round <= CountRounds(study); round++)
            await BookAsync(study, round, entry: 200 + round, "ann");

        Assert.Equal(1.18, PrivacyAccountant.GetCost(Budget.GetSpent(), PrivacySpec.Delta) / method.Cost, 1e-6);
    }

    [Fact]
    public void The_guarantee_allows_no_shuffle_of_outcomes()
    {
        var protocol = new MadeUpPrivateStudy("binary", seed: 1).Protocol;
        var shuffled = protocol with { Reporting = protocol.Reporting with { PermuteOutcome = true } };
        Assert.Equal("reporting.permuteOutcome", Assert.Single(MaskRequirements.FindConflicts(shuffled)).Key);
    }

    private static StudyState Study(string name, double epsilon = 5) =>
        SampleStudy.StateOf(new MadeUpPrivateStudy("binary", seed: 1, epsilon: epsilon).Protocol with { Study = name });

    private static int CountRounds(StudyState study) => study.Protocol.Training.Rounds + study.Plan.Methods[0].Tally!.Rounds;

    private async Task BookAllAsync(StudyState study, params string[] patients)
    {
        for (var round = 1; round <= CountRounds(study); round++)
            await BookAsync(study, round, entry: round, patients);
    }

    /// <param name="entry">The entry of the ledger that publishes the round.</param>
    private Task BookAsync(StudyState study, int round, long entry, params string[] patients)
    {
        var method = study.Plan.Methods[0];
        var order = new RoundOrder(new RunId(study.Study, method.Name, 1), round, method.KindOf(round), "", null, null, 1, [])
        {
            Attempt = new AttemptOrder(1, 1, [], false) { Context = new Head(entry, "") },
        };
        return Budget.BookAsync(study, order, () => Task.FromResult(new SummedPatients(null!, patients, patients.Length)));
    }
}
