namespace Lamella.Architecture.Tests;

public sealed class HistoryTests : FolderTests
{
    private static readonly HistoryChoices Response = new(HistoryOutcome.Response, TreePart.Features);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private HistoryMaterial Material => new(PathOf("material"));

    [Theory]
    [InlineData(24, Traits = ["Tier", "long"])]
    [InlineData(41, Traits = ["Tier", "long"])]
    [InlineData(91)]
    public async Task A_history_ends_with_the_figures_of_a_fresh_project(int seed)
    {
        var history = await new HistoryTrial(Folder, Cancellation).RunAsync(HistoryPlan.Draw((ulong)seed));

        Assert.True(history.Fault is null, history.Describe());
    }

    [Fact]
    public void Two_hundred_seeds_have_every_step_and_input_and_both_interruptions()
    {
        var plans = Enumerable.Range(1, 200).Select(seed => HistoryPlan.Draw((ulong)seed)).ToList();

        Assert.Equal(Enum.GetValues<HistoryStep>(), plans.SelectMany(plan => plan.Steps).Distinct().Order());
        Assert.Equal(Enum.GetValues<HistoryInput>(), plans.Select(plan => plan.Input).Distinct().Order());
        Assert.Equal([false, true], plans.Select(plan => plan.Kills).Distinct().Order());
    }

    [Fact]
    public async Task The_judges_find_a_model_written_again_a_lost_edit_and_stale_results()
    {
        var project = new ExpectedProject(new HistoryTree(Folder, HistoryInput.Vectors, Material));
        var terminal = new HistoryTerminal(Folder, Cancellation);
        var judge = new FolderJudge(project);
        var study = project.Add(Response);
        await terminal.TypeAsync(project.Pilot(study, new(Response, "--predictors", "age", "size"), namesOutcome: true));
        judge.Check();
        var folder = project.FolderOf(study);
        var figures = await StudyFigures.ReadAsync(folder, cohorts: [], project.Tree, terminal);
        var fresh = new FreshProjects(PathOf("fresh"), Material, Cancellation);
        var right = study.Wanted;
        var changed = right with { Changes = TableChanges.Size };

        Assert.Null(figures.FindDifference(await fresh.GetAsync(HistoryInput.Vectors, right, cohorts: [])));
        Assert.NotNull(figures.FindDifference(await fresh.GetAsync(HistoryInput.Vectors, changed, cohorts: [])));
        Assert.Equal(HistoryError.StaleResults, Judge(changed));
        Assert.Equal(HistoryError.OtherEdits, Judge(right with { Choices = Response with { Edits = HistoryEdits.Folds } }));

        var model = JudgedFolders.ListFiles(Path.Combine(folder, "results", "models"), "*.safetensors")[0];
        File.SetLastWriteTimeUtc(model, DateTime.UnixEpoch);
        Assert.Equal(HistoryError.NeedlessTraining, Judge(right));

        HistoryError Judge(HistoryVersion wanted)
        {
            study.Wanted = wanted;
            return Assert.Throws<HistoryException>(judge.Check).Error;
        }
    }
}
