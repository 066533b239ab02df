using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Plays histories and judges them. Several may run at once; they share the painted slides and the fresh projects.</summary>
internal sealed class HistoryTrial
{
    private readonly string folder;
    private readonly CancellationToken cancellation;
    private readonly HistoryMaterial material;
    private readonly FreshProjects fresh;

    /// <param name="folder">Receives a folder for each seed.</param>
    public HistoryTrial(string folder, CancellationToken cancellation)
    {
        this.folder = folder;
        this.cancellation = cancellation;
        material = new HistoryMaterial(Path.Combine(folder, "material"));
        fresh = new FreshProjects(Path.Combine(folder, "fresh"), material, cancellation);
    }

    public async Task<JudgedHistory> RunAsync(HistoryPlan plan)
    {
        var own = Path.Combine(folder, $"{plan.Seed}");
        var terminal = new HistoryTerminal(own, cancellation);
        var watch = Stopwatch.StartNew();
        try
        {
            await PlayAsync(plan, own, terminal);
            return new JudgedHistory(plan, own, terminal.Lines, Fault: null, watch.Elapsed);
        }
        catch (HistoryException fault)
        {
            return new JudgedHistory(plan, own, terminal.Lines, fault, watch.Elapsed);
        }
    }

    private async Task PlayAsync(HistoryPlan plan, string own, HistoryTerminal terminal)
    {
        await material.PrepareAsync(plan.Input);
        var tree = new HistoryTree(own, plan.Input, material);
        var project = new ExpectedProject(tree);
        await new HistoryPlayer(plan, project, terminal).PlayAsync();

        foreach (var study in project.Studies)
        {
            var cohorts = project.ListCohorts(study);
            var actual = await StudyFigures.ReadAsync(project.FolderOf(study), cohorts, tree, terminal);
            var expected = await fresh.GetAsync(plan.Input, study.Wanted, cohorts);
            if (actual.FindDifference(expected) is { } difference)
                throw new HistoryException(HistoryError.OtherFigure, $"{study}: {difference}");
        }
    }
}
