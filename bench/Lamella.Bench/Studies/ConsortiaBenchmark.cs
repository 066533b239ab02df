using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Drafts, checks and runs random honest consortia, and counts how they end.</summary>
internal sealed partial class ConsortiaBenchmark(int count) : IBenchmark
{
    private const string Completed = "completed", Refused = "refused", Failed = "failed";

    public string Name => "consortia";

    public string Summary => $"{count} random honest consortia as drafted, checked under all seeds and run under one: how they end";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var ends = Enumerable.Range(1, count).Select(seed => Try((ulong)seed, Path.Combine(scratch, $"{seed}"))).ToList();
        double Count(string kind) => ends.Count(e => e.StartsWith(kind, StringComparison.Ordinal));
        return
        [
            BenchmarkRow.AtMost($"consortia/{Failed}", Count(Failed), "studies", 0),
            BenchmarkRow.AtMost($"consortia/{Refused}", 100 * Count(Refused) / count, "%", 5),
            .. ends.Order().CountBy(e => e).Select(e => BenchmarkRow.Plain($"consortia/{e.Key}", e.Value, "studies")),
        ];
    }

    private static string Try(ulong seed, string folder)
    {
        var draft = new DraftedStudy(Cli.Commands.All, Path.Combine(folder, "study.yaml"), folder);
        var consortium = new RandomConsortium(seed);
        draft.Draft(consortium.Write(folder));
        DefaultPolicy.WriteIfMissing(Path.Combine(folder, "policy.yaml"), "*");
        var check = draft.Check("--policy", Path.Combine(folder, "policy.yaml"));
        var end = check.Exit != 0 ? $"{Refused}: {Cause().Match(check.Output)}" : Simulate(draft);
        end += consortium.HasOtherUnit ? ", with a wrong unit" : "";
        Console.Error.WriteLine($"consortium {seed}, {consortium.Sizes.Length} hospitals: {end}");
        Directory.Delete(folder, recursive: true);
        return end;
    }

    private static string Simulate(DraftedStudy draft)
    {
        try
        {
            var study = Study.Load(draft.File, draft.Data, ["reporting.bootstrap=10"]);
            var options =
                new SimulationOptions { Output = Path.Combine(draft.Data, "out"), Seeds = [42], Parallel = Environment.ProcessorCount };
            var outcome = Lamella.Simulation.Simulation.RunAsync(study, options).GetAwaiter().GetResult();
            return outcome.Comparisons.Comparisons.Any(c => c.IsUnfinished is true) ? $"{Completed}: not converged" : Completed;
        }
        catch (LamellaException fault)
        {
            Console.Error.WriteLine(fault.Fault);
            return $"{Failed}: {fault.Code}";
        }
    }

    [GeneratedRegex(@"updates\.\w+|LML\d+")]
    private static partial Regex Cause();
}
