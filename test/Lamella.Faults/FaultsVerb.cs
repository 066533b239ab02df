using System.CommandLine;

namespace Lamella.Faults;

/// <summary><c>faults run|replay</c>: whole federations in virtual time, with everything happening to them that can.</summary>
internal static class FaultsVerb
{
    private static readonly Option<bool> Masks =
        new("--masks") { Description = "Masks every study, and adds the faults that end an attempt." };

    public static Command Run()
    {
        var seeds = new Option<string>("--seeds") { Description = "Seeds, A..B.", Required = true };
        var command = new Command("run", "Runs seeds and says what does not hold.") { seeds, Masks };
        command.SetAction(parsed =>
        {
            var (first, last) = Range(parsed.GetRequiredValue(seeds));
            var isMasked = parsed.GetValue(Masks);
            var kinds = isMasked ? [.. Enum.GetValues<FaultKind>()] : FaultScenario.PlainKinds;
            var reports = ParallelEnumerable.Range(0, checked((int)(last - first + 1)))
                .Select(i => RunSeed(first + (ulong)i, isMasked)).ToList();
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
                    + $"See it: ./lamella faults replay {report.Seed}{(isMasked ? " --masks" : "")}");
            Console.WriteLine($"{reports.Count} seeds, {bad.Count} with violations");
            return bad.Count == 0 ? 0 : 1;
        });
        return command;
    }

    public static Command Replay()
    {
        var seed = new Argument<ulong>("seed") { Description = "The seed." };
        var command = new Command("replay", "Shows one seed as a timeline.") { seed, Masks };
        command.SetAction(parsed =>
        {
            var report = RunSeed(parsed.GetValue(seed), parsed.GetValue(Masks),
                (at, what) => Console.WriteLine($"{at:d\\.hh\\:mm\\:ss}  {what}"));
            foreach (var violation in report.Violations)
                Console.WriteLine($"VIOLATION: {violation}");
            return report.Violations.Count == 0 ? 0 : 1;
        });
        return command;
    }

    private static FaultReport RunSeed(ulong seed, bool isMasked, Action<TimeSpan, string>? tell = null) =>
        isMasked ? FaultRuns.RunMasked(seed, tell) : FaultRuns.Run(seed, tell);

    private static (ulong First, ulong Last) Range(string text)
    {
        var parts = text.Split("..");
        return parts.Length == 2 && ulong.TryParse(parts[0], out var first)
            && ulong.TryParse(parts[1], out var last) && last >= first
            ? (first, last)
            : throw new LamellaException(ErrorCodes.UsageWrong, $"'{text}' is no range of seeds.", "Write it as --seeds 1..1000.");
    }
}
