namespace Lamella.Bench;

/// <summary>The result of an ordinary study.</summary>
/// <param name="Reasons">Why it disagrees, failed or was skipped.</param>
internal sealed record StudyResult(string Name, StudyEnd End, IReadOnlyList<string> Reasons)
{
    /// <summary>Gets the figures; null without a report.</summary>
    public ReportCheck? Check { get; init; }

    /// <summary>Gets the elapsed time from the raw files to the figures; null if the study did not start.</summary>
    public TimeSpan? Time { get; init; }

    public static StudyResult Of(string name, ReportCheck check, TimeSpan time, StudyTargets? targets = null)
    {
        var reasons = AgreementRule.FindDisagreements(check).Concat(AgreementRule.FindMisses(check, targets)).ToList();
        return new StudyResult(name, reasons.Count == 0 ? StudyEnd.Agrees : StudyEnd.Disagrees, reasons) { Check = check, Time = time };
    }

    /// <summary>Returns true if a study ran, and all that ran agree.</summary>
    public static bool IsSuccess(IReadOnlyCollection<StudyResult> results) =>
        results.Any(r => r.End == StudyEnd.Agrees) && results.All(r => r.End is StudyEnd.Agrees or StudyEnd.Skipped);

    /// <summary>Converts the result to the rows that all benchmarks write.</summary>
    public IEnumerable<BenchmarkRow> ToRows()
    {
        var prefix = $"{StudiesCommand.Name}/{Name}";
        yield return new BenchmarkRow($"{prefix}/{End.ToString().ToLowerInvariant()}", 1, "studies", null, null, null,
            End is StudyEnd.Agrees or StudyEnd.Skipped);
        yield return BenchmarkRow.Plain($"{prefix}/time", Time?.TotalSeconds, "s");
        if (Check is null)
            yield break;
        foreach (var (name, figure) in new[] { ("headline", Check.Headline), ("recomputed", Check.Recomputed) })
        {
            yield return BenchmarkRow.Plain($"{prefix}/{name}", figure?.Value, Check.Metric) with { Met = End == StudyEnd.Agrees };
            yield return BenchmarkRow.Plain($"{prefix}/{name}-hospitals", figure?.Group.Hospitals, "hospitals");
            yield return BenchmarkRow.Plain($"{prefix}/{name}-patients", figure?.Group.Patients, "patients");
        }

        yield return BenchmarkRow.Plain($"{prefix}/network", Check.Network, Check.Metric);
        yield return BenchmarkRow.Plain($"{prefix}/pooled", Check.Pooled, Check.Metric);
        yield return BenchmarkRow.Plain($"{prefix}/gain", Check.OverOwn?.Value, Check.Metric);
        yield return BenchmarkRow.Plain($"{prefix}/gain-low", Check.OverOwn?.Low, Check.Metric);
        yield return BenchmarkRow.Plain($"{prefix}/gain-hospitals", Check.OverOwn?.Hospitals, "hospitals");
        if (Check.Baseline is { } baseline)
            yield return BenchmarkRow.Plain($"{prefix}/baseline", baseline.Value, Check.Metric);
        yield return BenchmarkRow.Plain($"{prefix}/cohort-hospitals", Check.Cohort.Hospitals, "hospitals");
        yield return BenchmarkRow.Plain($"{prefix}/cohort-patients", Check.Cohort.Patients, "patients");
        foreach (var row in AttackFigures.Read(prefix, Check.Audit))
            yield return row;
    }
}
