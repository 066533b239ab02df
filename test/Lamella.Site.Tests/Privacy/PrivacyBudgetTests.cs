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
            for (var step = 1; step <= PrivacySpec.Steps; step++)
                await BookAsync(Study(name), step, "ann", name);
        }

        var refusal = Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.RequireCovered(Study("four"), ["bea", "ann"]));
        Budget.RequireCovered(Study("four"), ["bea", "one"]);
        Budget.RequireCovered(Study("three"), ["ann"]);
        Assert.Contains("privacy: {epsilon: 1.9}", refusal.Remedy);
        Budget.RequireCovered(Study("four", 1.9), ["ann"]);
    }

    [Fact]
    public async Task Approved_studies_count_in_full_before_they_have_ended()
    {
        StudyState[] approved = [Study("one"), Study("two"), Study("three")];
        await BookAsync(approved[0], 1, "ann");

        Budget.RequireCovered(approved[2], ["ann"], approved[..2]);
        var refusal = Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.RequireCovered(Study("four"), ["ann"], approved));

        Assert.Contains("privacy: {epsilon: 1.9}", refusal.Remedy);
    }

    [Fact]
    public async Task A_repeated_order_is_booked_once_and_a_step_beyond_the_budget_is_refused()
    {
        var study = Study("whole", 10);
        for (var step = 1; step <= PrivacySpec.Steps; step++)
            await BookAsync(study, step, "ann");

        await BookAsync(study, PrivacySpec.Steps, "ann");

        Assert.Equal(10, Budget.GetSpent(), 1e-6);
        Assert.Equal(ErrorCodes.BudgetSpent, (await Assert.ThrowsAsync<LamellaException>(() => BookAsync(study, 99, "ann"))).Code);
    }

    [Fact]
    public void A_restored_site_books_what_the_ledger_has_for_every_patient()
    {
        var ledger = new LedgerBuilder("test", North);
        var run = new RunId(ledger.Propose(Study("lost", 9).Protocol, North), "fedavg", 1);
        using var key = new MaskKey(MaskKey.ToSecret(new byte[32]));
        ledger.Append(new AttemptOpened(run.ProtocolSha256, 1, [North], ""));
        ledger.AppendStatement(North, (number, seen) => new MaskKeyOffered(North, number, seen, run.ProtocolSha256, 1, key.PublicKey));
        ledger.OpenRound(run);
        for (var step = 1; step < PrivacySpec.Steps; step++)
            ledger.AppendStatement(North, (number, seen) =>
                new UpdateSubmitted(North, number, seen, run, step, seen.Hash, seen.Hash, 72, 50, 0, 1, null, null, 0, 100));

        Budget.CatchUp(ledger.State, North);
        Budget.CatchUp(ledger.State, North);

        Assert.Equal(9, Budget.GetSpent(), 1e-6);
        Assert.ThrowsCode(ErrorCodes.BudgetSpent, () => Budget.RequireCovered(Study("next"), ["anybody"]));
    }

    [Fact]
    public async Task The_first_tally_of_a_model_is_paid_by_its_training_and_a_repeated_one_costs_as_much_again()
    {
        var study = Study("tallied");
        for (var step = 1; step <= PrivacySpec.Steps; step++)
            await BookAsync(study, step, "ann");
        await BookAsync(study, RoundKind.Tally, 101, "ann");
        await BookAsync(study, RoundKind.Tally, 102, "ann");
        var first = Budget.GetSpent();

        await BookAsync(study, RoundKind.Tally, 103, "ann");
        await BookAsync(study, RoundKind.Tally, 104, "ann");

        Assert.Equal(5, first, 1e-6);
        Assert.Equal(PrivacyAccountant.GetEpsilon(2 * PrivacyAccountant.GetCost(5, PrivacySpec.Delta), PrivacySpec.Delta),
            Budget.GetSpent(), 1e-6);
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
        Task BookRoundAsync(int round, long entry) => Budget.BookAsync(study,
            new RoundOrder(new RunId(study.Study, madeUp.Method.Name, 1), round, madeUp.Method.KindOf(round), "", null, null, 1, [])
            {
                Attempt = new AttemptOrder(1, 1, [], false) { Context = new Head(entry, "") },
            },
            () => Task.FromResult(new SummedPatients(null!, ["ann"], 1)));
        double GetSpentShare() => PrivacyAccountant.GetCost(Budget.GetSpent(), PrivacySpec.Delta) / madeUp.Method.Cost;

        var rounds = Enumerable.Range(1, PrivateRegression.Rounds + madeUp.Method.Tally!.Rounds).ToList();
        foreach (var round in rounds.Concat(rounds))
            await BookRoundAsync(round, entry: round);
        Assert.Equal(1, GetSpentShare(), 1e-6);

        await BookRoundAsync(BlockFit.DirectionRound, entry: 100);
        Assert.Equal(1.39, GetSpentShare(), 0.01);

        // A test patient pays the whole epsilon for each report.
        foreach (var round in rounds.Skip(PrivateRegression.Rounds))
            await BookRoundAsync(round, entry: 200 + round);
        Assert.Equal(2, GetSpentShare(), 1e-6);
    }

    [Fact]
    public void The_guarantee_allows_no_shuffle_of_outcomes()
    {
        var protocol = new MadeUpPrivateStudy("binary", seed: 1).Protocol;
        var shuffled = protocol with { Reporting = protocol.Reporting with { PermuteOutcome = true } };
        Assert.Equal("reporting.permuteOutcome", Assert.Single(MaskRequirements.FindConflicts(shuffled)).Key);
    }

    private static StudyState Study(string name, double epsilon = 5) =>
        SampleStudy.StateOf(SampleStudy.Of(name, [North], PrivacySpec.Steps) with
        {
            SecureAggregation = new() { Blur = false },
            Privacy = new() { Epsilon = epsilon },
            Baselines = new() { Local = false },
        });

    private Task BookAsync(StudyState study, int step, params string[] patients) =>
        BookAsync(study, RoundKind.Training, step, patients);

    private Task BookAsync(StudyState study, RoundKind kind, int step, params string[] patients) => Budget.BookAsync(study,
        new RoundOrder(new RunId(study.Study, "fedavg", 1), step, kind, "", null, null, 1, [])
        {
            Attempt = new AttemptOrder(1, 1, [], false) { Context = new Head(step, "") },
        },
        () => Task.FromResult(new SummedPatients(null!, patients, patients.Length)));
}
