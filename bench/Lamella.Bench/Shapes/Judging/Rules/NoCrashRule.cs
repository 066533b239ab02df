namespace Lamella.Bench;

/// <summary>No command crashes or hangs.</summary>
internal sealed class NoCrashRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail) =>
        trail.Commands.Where(command => command.HasCrashed).Select(command => $"{command.Line.Split(' ')[0]}: {command.Error}");
}
