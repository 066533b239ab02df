using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;

namespace Lamella.Commands;

/// <summary>Logs when problems start and end, and measures all checks.</summary>
internal sealed partial class HealthWatch
{
    private readonly ILogger log;
    private Dictionary<string, HealthFinding> open = new();
    private volatile IReadOnlyList<HealthFinding> last = [];

    /// <summary>Starts without problems.</summary>
    /// <param name="meter">Gets a gauge <c>lamella.health</c> for every check.</param>
    public HealthWatch(ILogger log, Meter meter)
    {
        this.log = log;
        meter.CreateObservableGauge("lamella.health", () => last.Select(Measure), "",
            "0: no problem, 1: warning, 2: critical; by check and code.");
    }

    /// <summary>Compares the current findings with the previous ones.</summary>
    public void Update(IEnumerable<HealthFinding> findings)
    {
        last = [.. findings];
        var now = last.Where(f => f.Verdict is HealthVerdict.Warn or HealthVerdict.Fail).ToDictionary(f => f.Check);
        foreach (var problem in now.Values.Where(
            p => !open.TryGetValue(p.Check, out var before) || (before.Verdict, before.Code) != (p.Verdict, p.Code)))
        {
            if (problem.Verdict == HealthVerdict.Fail)
                Failed(log, problem.Check, problem.Code, problem.Found, problem.Remedy);
            else
                Warned(log, problem.Check, problem.Code, problem.Found, problem.Remedy);
        }

        foreach (var solved in open.Keys.Where(check => !now.ContainsKey(check)))
            Solved(log, solved);
        open = now;
    }

    private static Measurement<long> Measure(HealthFinding finding) => new(
        finding.Verdict switch { HealthVerdict.Fail => 2, HealthVerdict.Warn => 1, _ => 0 },
        new KeyValuePair<string, object?>("check", finding.Check), new KeyValuePair<string, object?>("code", finding.Code));

    [LoggerMessage(100, LogLevel.Error, "Problem with {Check}: {Code} {Found} {Remedy}")]
    private static partial void Failed(ILogger log, string check, string code, LogText found, LogText remedy);

    [LoggerMessage(101, LogLevel.Warning, "Problem with {Check}: {Code} {Found} {Remedy}")]
    private static partial void Warned(ILogger log, string check, string code, LogText found, LogText remedy);

    [LoggerMessage(102, LogLevel.Information, "Problem with {Check} solved.")]
    private static partial void Solved(ILogger log, string check);
}
