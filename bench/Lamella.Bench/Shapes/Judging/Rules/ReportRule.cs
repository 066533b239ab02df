namespace Lamella.Bench;

/// <summary>What <c>study check</c> passes ends in a report, and no later command refuses it.</summary>
internal sealed class ReportRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        var fromCheck = trail.Commands.SkipWhile(command => !command.Is("study check") || command.Exit != 0).ToList();
        foreach (var command in fromCheck.Where(command => command.Exit == 1))
            yield return $"The check passed, but {command.Line.Split(' ')[0]} fails: {command.Error}";
        if (fromCheck.Count > 0 && fromCheck.TrueForAll(command => command.Exit == 0) && trail.ReadResults() is null)
            yield return "All commands succeeded, but there is no report.";
    }
}
