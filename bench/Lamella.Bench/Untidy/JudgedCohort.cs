namespace Lamella.Bench;

/// <summary>A command on an untidy cohort, with what is wrong in it.</summary>
/// <param name="Stop">The error with which it stopped; null if it did not.</param>
internal sealed record JudgedCommand(string Verb, string? Stop, IReadOnlyList<UntidyFinding> Findings);

/// <summary>An untidy cohort, and the commands that were run on it.</summary>
internal sealed record JudgedCohort(UntidyPlan Plan, IReadOnlyList<JudgedCommand> Commands)
{
    private const int MaxFindingsShown = 3;

    /// <summary>No command can know of a change without a trace, so these errors do not count against it.</summary>
    private static readonly UntidyError[] Differences = [UntidyError.SilentDifference, UntidyError.WrongRisk, UntidyError.WrongFigure];

    public bool HasStopped => Commands.Any(command => command.Stop is not null);

    /// <summary>Gets whether a command stopped, although the ways are unambiguous and lose nothing.</summary>
    public bool HasStoppedWithoutNeed => HasStopped && Plan.IsHarmless;

    /// <summary>Gets whether a result differs from the clean cohort's, even if the command could not know.</summary>
    public bool Differs => Commands.SelectMany(command => command.Findings).Any(finding => Differences.Contains(finding.Error));

    /// <summary>Gets the errors that count.</summary>
    public IEnumerable<UntidyError> Errors => Commands.SelectMany(ListCounted).Select(finding => finding.Error);

    public bool IsFaultless => !Errors.Any() && !HasStoppedWithoutNeed;

    /// <summary>Describes the cohort with each command's first findings, or else with its stop.</summary>
    public string Describe()
    {
        List<string> lines = [$"{(Plan.Kind.IsSecond ? "second" : "first")} cohort: {Plan}"];
        foreach (var command in Commands)
        {
            var findings = ListCounted(command).ToList();
            lines.AddRange(findings.Take(MaxFindingsShown).Select(finding => $"{command.Verb}, {finding.Error}: {finding.Words}"));
            if (findings.Count > MaxFindingsShown)
                lines.Add($"and {findings.Count - MaxFindingsShown} more");
            if (findings.Count == 0 && command.Stop is not null)
                lines.Add($"{command.Verb} stopped: {command.Stop}");
        }

        return string.Join("\n    ", lines);
    }

    private IEnumerable<UntidyFinding> ListCounted(JudgedCommand command)
    {
        var traceless = Plan.Ways.Select(WayRules.Of).Where(rule => rule.Effect == WayEffect.Traceless);
        var isExcused = traceless.Any(rule => !rule.IsAboutOutcome || command.Verb != UntidyTrial.Predict);
        return command.Findings.Where(finding => !isExcused || !Differences.Contains(finding.Error));
    }
}
