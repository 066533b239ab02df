namespace Lamella.Bench;

/// <summary>A history that was played to its end, or to its first fault.</summary>
/// <param name="Lines">Its steps as command lines, with paths that start at its folder.</param>
/// <param name="Fault">Null if it passed.</param>
internal sealed record JudgedHistory(HistoryPlan Plan, string Folder, IReadOnlyList<string> Lines, HistoryException? Fault, TimeSpan Time)
{
    public string Describe()
    {
        var verdict = Fault is null ? "Passed." : $"{Fault.Error}: {Fault.Message}";
        return string.Join("\n  ", [$"Seed {Plan.Seed}, in {Folder}", .. Lines, verdict]);
    }
}
