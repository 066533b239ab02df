using System.CommandLine;

namespace Lamella.Faults;

/// <summary><c>faults run|replay</c>: whole federations in virtual time, with everything happening to them that can.</summary>
internal static class FaultsVerb
{
    /// <summary>Fresh seeds start above those that tests and people commonly run.</summary>
    private const int MinFreshSeed = 1_000_000;

    public static Command Run()
    {
        var seeds = new Option<string?>("--seeds") { Description = "Seeds, A..B." };
        var fresh = new Option<int?>("--fresh") { Description = "Runs so many seeds from a random start, and prints their range." };
        var command = new Command("run", "Runs seeds and says what does not hold.") { seeds, fresh };
        command.SetAction(parsed =>
        {
            var (first, last) = (parsed.GetValue(seeds), parsed.GetValue(fresh)) switch
            {
                ({ } range, null) => Range(range),
                (null, { } count) => DrawRange(count),
                _ => throw new LamellaException(ErrorCodes.UsageWrong, "The command needs exactly one of --seeds and --fresh.",
                    "Write --seeds 1..1000 for these seeds, or --fresh 1000 for new ones."),
            };
            var kinds = Enum.GetValues<FaultKind>();
            var reports = ParallelEnumerable.Range(0, checked((int)(last - first + 1)))
                .Select(i => FaultRuns.Run(first + (ulong)i)).ToList();
            foreach (var kind in kinds)
                Console.WriteLine($"{kind,-22} {reports.Sum(r => r.Faults.GetValueOrDefault(kind)),10}");
            var covered = reports.SelectMany(r => r.Covered).ToHashSet();
            var rows = RoundStateMachine.Default.Transitions;
            Console.WriteLine($"transitions taken under a fault: {covered.Select(c => (c.Phase, c.Step)).Distinct().Count()} of "
                + $"{rows.Length}; transitions x faults: {covered.Count} of {rows.Length * kinds.Length}");
            foreach (var (phase, step, _) in rows.Where(r => covered.All(c => (c.Phase, c.Step) != (r.From, r.Step))))
                Console.WriteLine($"never under a fault: {phase}, {step}");
            var bad = reports.Where(r => r.Violations.Count > 0).OrderBy(r => r.Seed).ToList();
            foreach (var report in bad)
                Console.WriteLine($"seed {report.Seed}: {string.Join("; ", report.Violations)}. "
                    + $"See it: ./lamella faults replay {report.Seed}");
            Console.WriteLine($"{reports.Count} seeds, {bad.Count} with violations");
            return bad.Count == 0 ? 0 : 1;
        });
        return command;
    }

    public static Command Replay()
    {
        var seed = new Argument<ulong>("seed") { Description = "The seed." };
        var command = new Command("replay", "Shows one seed as a timeline.") { seed };
        command.SetAction(parsed =>
        {
            var report = FaultRuns.Run(parsed.GetValue(seed), (at, what) => Console.WriteLine($"{at:d\\.hh\\:mm\\:ss}  {what}"));
            foreach (var violation in report.Violations)
                Console.WriteLine($"VIOLATION: {violation}");
            return report.Violations.Count == 0 ? 0 : 1;
        });
        return command;
    }

    /// <summary>Draws a range, and prints it before any seed runs, so that an interrupted run can be repeated too.</summary>
    private static (ulong First, ulong Last) DrawRange(int count)
    {
        if (count < 1)
            throw new LamellaException(ErrorCodes.UsageWrong, $"--fresh {count} is too few seeds.", "Write it as --fresh 1000.");
        var first = (ulong)RandomNumberGenerator.GetInt32(MinFreshSeed, int.MaxValue);
        var last = first + (ulong)count - 1;
        Console.WriteLine($"To repeat these seeds: ./lamella faults run --seeds {first}..{last}");
        return (first, last);
    }

    private static (ulong First, ulong Last) Range(string text)
    {
        var parts = text.Split("..");
        return parts.Length == 2 && ulong.TryParse(parts[0], out var first)
            && ulong.TryParse(parts[1], out var last) && last >= first
            ? (first, last)
            : throw new LamellaException(ErrorCodes.UsageWrong, $"'{text}' is no range of seeds.", "Write it as --seeds 1..1000.");
    }
}
