using System.Text.Json.Serialization;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Lamella.Commands;

/// <summary>The health of a running program, for exit codes, status, log and metrics.</summary>
/// <param name="Name">The program: a site's name, or the coordinator.</param>
/// <param name="Findings">The findings, most important first.</param>
internal sealed record HealthReport(string Name, IReadOnlyList<HealthFinding> Findings)
{
    /// <summary>Gets the worst verdict.</summary>
    public HealthVerdict Verdict => Findings.Any(f => f.Verdict == HealthVerdict.Fail) ? HealthVerdict.Fail
        : Findings.Any(f => f.Verdict == HealthVerdict.Warn) ? HealthVerdict.Warn : HealthVerdict.Pass;

    /// <summary>Gets the exit code that Nagios and Icinga understand: 0 OK, 1 warning, 2 critical.</summary>
    [JsonIgnore]
    public int ExitCode => Verdict switch { HealthVerdict.Fail => 2, HealthVerdict.Warn => 1, _ => 0 };

    /// <summary>Describes a program that does not answer.</summary>
    public static HealthReport Unreachable(string name, LamellaException fault) => new(name, [HealthFinding.Of("running", fault)]);

    /// <summary>Writes the report: the worst finding in the first line, which monitoring shows, then a line for each check.</summary>
    public void Write(TextWriter output)
    {
        var worst = Findings.FirstOrDefault(f => f.Verdict == Verdict);
        var word = Verdict switch { HealthVerdict.Fail => "CRITICAL", HealthVerdict.Warn => "WARNING", _ => "OK" };
        output.WriteLine($"LAMELLA {word}: {Name}{(Verdict == HealthVerdict.Pass ? "" : $", {worst!.Check}: {worst.Describe()}")}");
        foreach (var finding in Findings)
            output.WriteLine($"{finding.Check}: {finding.Describe()}");
    }

    /// <summary>Converts the report for .NET's health checks.</summary>
    public HealthCheckResult ToResult() => new(
        Verdict switch
        {
            HealthVerdict.Fail => HealthStatus.Unhealthy,
            HealthVerdict.Warn => HealthStatus.Degraded,
            _ => HealthStatus.Healthy
        },
        string.Join('\n', Findings.Where(f => f.Verdict != HealthVerdict.Pass).Select(f => $"{f.Check}: {f.Describe()}")));
}
