namespace Lamella.Bench;

/// <summary>One seed: its cohort was saved, checked by a pilot, and judged.</summary>
internal sealed record UntidyTrial(UntidyPlan Plan, PilotCheckResult Result, IReadOnlyList<UntidyFinding> Findings)
{
    private const int MaxFindingsShown = 3;

    public bool HasStopped => Result.Stop is not null;

    /// <summary>Gets whether the command stopped, although the ways are unambiguous and lose nothing.</summary>
    public bool HasStoppedWithoutNeed => HasStopped && Plan.IsHarmless;

    /// <param name="folder">Receives the cohort, the pilot's folder and the printed summary.</param>
    public static async Task<UntidyTrial> RunAsync(UntidyPlan plan, string folder, CancellationToken cancellation)
    {
        var cohort = SavedCohort.Write(plan, folder);
        var result = await PilotCheck.RunAsync(cohort, Path.Combine(folder, "pilot"), cancellation);
        await File.WriteAllTextAsync(Path.Combine(folder, "summary.txt"), result.Summary + result.Stop, cancellation);
        return new UntidyTrial(plan, result, new UntidyJudge(cohort, result).Judge());
    }

    /// <summary>Describes the seed with its first findings, or else with its stop.</summary>
    public string Describe()
    {
        var lines = Findings.Take(MaxFindingsShown).Select(finding => $"{finding.Error}: {finding.Words}").ToList();
        if (Findings.Count > MaxFindingsShown)
            lines.Add($"and {Findings.Count - MaxFindingsShown} more");
        if (Findings.Count == 0 && HasStopped)
            lines.Add($"Stopped: {Result.Stop}");
        return string.Join("\n    ", lines.Prepend($"{Plan.Seed}: {Plan}"));
    }
}
