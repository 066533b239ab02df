using System.CommandLine;
using System.Text.RegularExpressions;

namespace Lamella.Testing;

/// <summary>A study as a new user makes it: drafted, with only title and question written, and checked.</summary>
/// <param name="program">Creates the program's commands.</param>
/// <param name="file">Where the protocol goes.</param>
/// <param name="data">The data folder.</param>
internal sealed class DraftedStudy(Func<Command> program, string file, string data)
{
    public string File => file;

    public string Data => data;

    /// <summary>Drafts the study. Unless the options name the predictors, it takes all candidates.</summary>
    /// <returns>What the command printed.</returns>
    public string Draft(params string[] options)
    {
        string[] predictors = options.Contains("--predictors") ? [] : PastedDraft.AskForCandidates(program(), options);
        var drafted = Run(["study", "new", "--out", file, .. options, .. predictors]);
        Xunit.Assert.True(drafted.Exit == 0, drafted.Output);
        System.IO.File.WriteAllText(file, Regex.Replace(System.IO.File.ReadAllText(file), "(?m)^(title|question):.*", "$1: A $1"));
        return drafted.Output;
    }

    public ProgramRun Check(params string[] options) => Run(["study", "check", file, "--data", data, .. options]);

    /// <summary>Runs a command in this process.</summary>
    public ProgramRun Run(params string[] words)
    {
        using var output = new StringWriter();
        var exit = program().Parse(words).Invoke(
            new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
                Output = output,
                Error = output
            });
        return new ProgramRun(exit, output.ToString(), "");
    }
}
