namespace Lamella.Architecture.Tests;

public sealed class UntidyCohortTests : FolderTests
{
    private static readonly CohortKind Features = new(CohortTask.Binary, HasSlides: false, HasSeveralSlides: false, PatientCount: 40);

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 8)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task An_untidy_cohort_is_read_as_the_clean_one_or_stops_with_its_cause(int seed)
    {
        var trial = await UntidyTrial.RunAsync(UntidyPlan.Draw((ulong)seed), Folder, TestContext.Current.CancellationToken);

        Assert.True(trial.Findings.Count == 0 && !trial.HasStoppedWithoutNeed, trial.Describe());
    }

    [Fact]
    public void Three_hundred_seeds_have_every_way()
    {
        var plans = new UntidyOptions(["--seed", "1", "--fresh", "300"]).ListSeeds().Select(UntidyPlan.Draw);

        Assert.Equal(Enum.GetValues<UntidyWay>(), plans.SelectMany(plan => plan.Ways).Distinct().Order());
    }

    [Fact]
    public async Task The_judge_finds_each_kind_of_error()
    {
        var cohort = SavedCohort.Write(new UntidyPlan(Seed: 1, Features, [UntidyWay.Bins, UntidyWay.RowsWithoutOutcome]), Folder);
        var right = await PilotCheck.RunAsync(cohort, PathOf("pilot"), TestContext.Current.CancellationToken);
        var row = right.Inventory.First(line => line is { IsRow: true, Outcome: "other" });
        var file = right.Inventory.First(line => line is { IsRow: false, IsUsed: true });
        var deleted = right.Inventory.First(line => line.Place.Contains("wrong_block"));
        var lost = right.Inventory.First(line => line is { IsRow: true, IsUsed: false });

        Assert.Empty(Judge(right));
        Assert.Contains(UntidyError.SilentDifference, Judge(Change(row, ("outcome", "yes"))));
        Assert.Contains(UntidyError.SilentDifference, Judge(Change(file, ("patient", "another"))));
        Assert.Contains(UntidyError.SilentDifference, Judge(Change(deleted, ("used", "yes"), ("reason", ""))));
        Assert.Contains(UntidyError.NeedlessLoss, Judge(Change(file, ("used", "no"), ("reason", "in no row"))));
        Assert.Contains(UntidyError.UnnamedLoss, Judge(Change(lost, ("reason", "unsuitable"))));
        Assert.Contains(UntidyError.UnnamedLoss, Judge(right with { Summary = "" }));
        Assert.Contains(UntidyError.WrongListing, Judge(right with { Inventory = [.. right.Inventory.Except([deleted])] }));
        Assert.Contains(UntidyError.WrongListing, Judge(right with { Inventory = [.. right.Inventory, row] }));
        Assert.Contains(UntidyError.UnclearStop, Judge(right with { Stop = "The table is invalid." }));

        IEnumerable<UntidyError> Judge(PilotCheckResult result) => new UntidyJudge(cohort, result).Judge().Select(finding => finding.Error);

        PilotCheckResult Change(InventoryLine line, params (string Column, string Cell)[] changes)
        {
            var cells = line.Cells.ToDictionary();
            foreach (var (column, cell) in changes)
                cells[column] = cell;
            return right with { Inventory = [.. right.Inventory.Except([line]), new InventoryLine(cells)] };
        }
    }
}
