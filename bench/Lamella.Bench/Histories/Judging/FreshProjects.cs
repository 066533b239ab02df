using System.Collections.Concurrent;

namespace Lamella.Bench;

/// <summary>Gives the figures of a study that is alone in a new project, with every choice stated. Equal requests run once.</summary>
/// <remarks>Its table has none of the harmless changes, and its protocol has the drafted title: no figure may depend on these.</remarks>
/// <param name="folder">Keeps the projects that have failed.</param>
internal sealed class FreshProjects(string folder, HistoryMaterial material, CancellationToken cancellation)
{
    private readonly ConcurrentDictionary<string, Lazy<Task<StudyFigures>>> known = new();
    private int count;

    /// <exception cref="HistoryException">The fresh project has failed.</exception>
    public Task<StudyFigures> GetAsync(HistoryInput input, HistoryVersion version, List<ExpectedCohort> cohorts)
    {
        var untitled = version with { Choices = version.Choices with { Edits = version.Choices.Edits & ~HistoryEdits.Title } };
        var key = $"{input} {untitled} {string.Join(' ', cohorts)}";
        return known.GetOrAdd(key, new Lazy<Task<StudyFigures>>(() => MakeAsync(input, untitled, cohorts))).Value;
    }

    private static async Task TrainAsync(HistoryTree tree, HistoryChoices choices, HistoryTerminal terminal)
    {
        var words = HistoryWords.Pilot(tree, choices.Features, [.. choices.ListOptions(), .. tree.ContractOptions]);
        await terminal.TypeAsync(words);
        if (choices.Edits == HistoryEdits.None)
            return;

        foreach (var edit in HistoryEdit.All.Where(edit => choices.Edits.HasFlag(edit.Kind)))
            edit.Apply(tree.PathOf(TreePart.Pilot));
        await terminal.TypeAsync(words);
    }

    private async Task<StudyFigures> MakeAsync(HistoryInput input, HistoryVersion version, List<ExpectedCohort> cohorts)
    {
        var own = Path.Combine(folder, $"{Interlocked.Increment(ref count)}");
        var terminal = new HistoryTerminal(own, cancellation);
        var tree = new HistoryTree(own, input, material);
        var study = tree.PathOf(TreePart.Pilot);
        tree.Save(new HistoryTable(version.Changes));
        try
        {
            await TrainAsync(tree, version.Choices, terminal);
            foreach (var (hospital, isAdjusted) in cohorts)
                await terminal.TypeAsync(HistoryWords.Validate(tree, study, hospital, isAdjusted ? true : null));
            var figures = await StudyFigures.ReadAsync(study, cohorts, tree, terminal);
            Directory.Delete(own, recursive: true);
            return figures;
        }
        catch (HistoryException fault)
        {
            throw new HistoryException(HistoryError.NoFreshProject, $"In {own}: {fault.Message}");
        }
    }
}
