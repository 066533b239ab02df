using static Lamella.Bench.UntidyWay;

namespace Lamella.Architecture.Tests;

public sealed class UntidyCohortTests : FolderTests
{
    private static readonly CohortKind Features = new(CohortTask.Binary, HasSlides: false, HasSeveralSlides: false, PatientCount: 40);

    public static TheoryData<int> Seeds => [.. Enumerable.Range(2, 7)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1)]
    [MemberData(nameof(Seeds), Traits = ["Tier", "long"])]
    public async Task Untidy_cohorts_give_the_clean_results_or_stop_with_their_cause(int seed)
    {
        var cohorts = await new UntidyTrial(Folder, Cancellation).RunAsync(UntidyPlan.Draw((ulong)seed));

        Assert.All(cohorts, cohort => Assert.True(cohort.IsFaultless, cohort.Describe()));
        Assert.Equal(2, cohorts.Count);
    }

    [Fact]
    public void Three_hundred_seeds_have_every_way()
    {
        var plans = new UntidyOptions(["--seed", "1", "--fresh", "300"]).ListSeeds().ConvertAll(UntidyPlan.Draw);

        var ways = plans.SelectMany(plan => plan.Ways.Concat(plan.DrawSecond().Ways));

        Assert.Equal(Enum.GetValues<UntidyWay>(), ways.Distinct().Order());
    }

    [Fact]
    public async Task The_judge_finds_each_kind_of_error_in_a_pilot()
    {
        var cohort = SavedCohort.Write(new UntidyPlan(Seed: 1, Features, [Bins, RowsWithoutOutcome]), PathOf("first"));
        var right = await new UntidyUser(Folder, Cancellation).PilotAsync(cohort, "pilot");
        var row = right.Inventory.First(line => line is { IsRow: true, Outcome: "other" });
        var file = right.Inventory.First(line => line is { IsRow: false, IsUsed: true });
        var deleted = right.Inventory.First(line => line.Place.Contains("wrong_block"));
        var lost = right.Inventory.First(line => line is { IsRow: true, IsUsed: false });
        var risk = right.Risks[0];

        Assert.Empty(Judge(right));
        Assert.Contains(UntidyError.SilentDifference, Judge(Change(row, ("outcome", "yes"))));
        Assert.Contains(UntidyError.SilentDifference, Judge(Change(file, ("patient", "another"))));
        Assert.Contains(UntidyError.SilentDifference, Judge(Change(deleted, ("used", "yes"), ("reason", ""))));
        Assert.Contains(UntidyError.SilentDifference, Judge(right with { Risks = [.. right.Risks.Skip(1)] }));
        Assert.Contains(UntidyError.WrongRisk, Judge(Replace(right, risk, risk with { Value = risk.Value + 0.01 })));
        Assert.Contains(UntidyError.WrongFigure, Judge(right with { Summary = $"Warning: odd data.\nAUC 0.999\n{right.Summary}" }));
        Assert.Contains(UntidyError.NeedlessLoss, Judge(Change(file, ("used", "no"), ("reason", "in no row"))));
        Assert.Contains(UntidyError.UnnamedLoss, Judge(Change(lost, ("reason", "unsuitable"))));
        Assert.Contains(UntidyError.UnnamedLoss, Judge(right with { Summary = "" }));
        Assert.Contains(UntidyError.WrongListing, Judge(right with { Inventory = [.. right.Inventory.Except([deleted])] }));
        Assert.Contains(UntidyError.WrongListing, Judge(right with { Inventory = [.. right.Inventory, row] }));
        Assert.Contains(UntidyError.UnclearStop, Judge(right with { Stop = "The table is invalid." }));

        IEnumerable<UntidyError> Judge(UntidyResult result) =>
            new UntidyJudge(cohort, clean: right).JudgePilot(result).Select(finding => finding.Error);

        UntidyResult Change(InventoryLine line, params (string Column, string Cell)[] changes)
        {
            var cells = line.Cells.ToDictionary();
            foreach (var (column, cell) in changes)
                cells[column] = cell;
            return right with { Inventory = [.. right.Inventory.Except([line]), new InventoryLine(cells)] };
        }
    }

    [Fact]
    public void The_judge_finds_each_kind_of_error_in_a_prediction()
    {
        var plan = new UntidyPlan(Seed: 1, Features with { IsSecond = true }, [DamagedSlide, ZerosForMissing, ShiftedClasses]);
        var cohort = SavedCohort.Write(plan, Folder);
        var right = new UntidyResult(Summary: "")
        {
            Inventory = [.. cohort.Files.Select(Describe)],
            Risks = [.. cohort.Patients.Select(patient => new StatedRisk(patient.TableId, 0.5, patient.FurtherFile ?? ""))],
        };
        var risk = right.Risks.First(risk => risk.Warnings.Length == 0);
        var ofDamaged = right.Risks.First(risk => risk.Warnings.Length > 0);

        Assert.Empty(Judge(right));
        Assert.Empty(Judge(Replace(right, risk, new(risk.Patient, null, "No result: an age of 0 is impossible."))));
        Assert.Equal([UntidyError.WrongRisk], Judge(Replace(right, risk, new(risk.Patient, 0.06, "The size is probably in cm."))));
        Assert.Equal([UntidyError.NeedlessLoss], Judge(Replace(right, risk, new(risk.Patient, null, "No result: no usable slide."))));
        Assert.Equal([UntidyError.UnnamedLoss], Judge(Replace(right, risk, risk with { Value = null })));
        Assert.Equal([UntidyError.UnnamedLoss], Judge(Replace(right, ofDamaged, ofDamaged with { Warnings = "" })));
        Assert.Equal([UntidyError.WrongListing], Judge(right with { Risks = [.. right.Risks, risk] }));
        Assert.Equal([UntidyError.UnclearStop], Judge(right with { Stop = "Add: --match response:2=CODE" }));

        IEnumerable<UntidyError> Judge(UntidyResult result) =>
            new UntidyJudge(cohort, clean: right).JudgePrediction(result).Select(finding => finding.Error);

        static InventoryLine Describe(SavedFile file) =>
            new(new Dictionary<string, string> { ["kind"] = "file", ["source"] = file.Path, ["used"] = file.Owner is null ? "no" : "yes" });
    }

    [Theory]
    [InlineData(UntidyTrial.Validate, true)]
    [InlineData(UntidyTrial.Predict, false)]
    public void Classes_that_are_reversed_without_a_trace_excuse_only_a_validation(string verb, bool isExcused)
    {
        var plan = new UntidyPlan(Seed: 1, Features with { IsSecond = true }, [ReversedClasses]);

        var cohort = new JudgedCohort(plan, [new JudgedCommand(verb, Stop: null, [new(UntidyError.SilentDifference, "Other patients.")])]);

        Assert.True(cohort.Differs);
        Assert.Equal(isExcused, cohort.IsFaultless);
    }

    private static UntidyResult Replace(UntidyResult result, StatedRisk risk, StatedRisk other) =>
        result with { Risks = [.. result.Risks.Except([risk]), other] };
}
