namespace Lamella.Cli;

/// <summary>The command that a report names for running its study again.</summary>
internal static class RerunCommand
{
    /// <summary>Gets the command as typed, for the report, which adds the seeds of all runs in the folder.</summary>
    public static string Of(IEnumerable<string> tokens)
    {
        var words = tokens.ToList();
        for (var at = words.IndexOf("--seed"); at >= 0; at = words.IndexOf("--seed"))
            words.RemoveRange(at, 1 + words.Skip(at + 1).TakeWhile(w => ulong.TryParse(w, out _)).Count());
        var typed = CommandName.Current + " " + string.Join(' ', words.Select(ShellWord.Quote));
        return FullPaths.RemoveFromCommand(typed, Environment.CurrentDirectory);
    }
}
