using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Xunit;

namespace Lamella.Testing;

/// <summary>How a program of this machine ended, and what it printed.</summary>
/// <param name="Exit">Its exit code; <see cref="NotFound"/>: this machine does not have the program.</param>
internal sealed record ProgramRun(int Exit, string Output, string Errors)
{
    public const int NotFound = -1;

    /// <summary>The host of this runtime. Under <c>dotnet test</c>, the running process is the test program instead.</summary>
    public static string Dotnet { get; } = Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory());

    /// <summary>All that it printed.</summary>
    public string Text => Output + Errors;

    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(8);

    /// <summary>Runs a program to its end.</summary>
    /// <param name="variables">Variables of its environment besides this process's own.</param>
    public static ProgramRun Of(string program, IEnumerable<string> arguments, IReadOnlyDictionary<string, string>? variables = null)
    {
        var start = new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var (name, value) in variables ?? ImmutableDictionary<string, string>.Empty)
            start.Environment[name] = value;
        try
        {
            using var process = Process.Start(start)!;
            var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
            if (!process.WaitForExit(Longest) || !Task.WaitAll([output, errors], Longest))
            {
                process.Kill();
                Assert.Fail($"{program} did not end and close its output within {Longest}.");
            }

            return new ProgramRun(process.ExitCode, output.Result, errors.Result);
        }
        catch (Win32Exception)
        {
            return new ProgramRun(NotFound, "", "");
        }
    }

    /// <summary>Runs a test of a test program in a process of its own.</summary>
    public static ProgramRun OfTest(Type tests, string method, IReadOnlyDictionary<string, string> variables)
    {
        string[] through = Path.GetFileNameWithoutExtension(Environment.ProcessPath!) == "dotnet" ? [tests.Assembly.Location] : [];
        return Of(Environment.ProcessPath!, [.. through, "-method", $"{tests.FullName}.{method}"], variables);
    }
}
