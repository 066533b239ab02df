using System.Diagnostics;
using Lamella.Bench;

if (args is [StudiesCommand.Name, .. var rest])
    return await StudiesCommand.RunAsync(rest);
if (args is [ShapesCommand.Name or ShapesCommand.Alias, ..])
    return await BenchCommand.RunAsync(stop => ShapesCommand.RunAsync(args[1..], stop));
if (args is [UntidyCommand.Name, ..])
    return await BenchCommand.RunAsync(stop => UntidyCommand.RunAsync(args[1..], stop));
if (args is [HistoriesCommand.Name, ..])
    return await BenchCommand.RunAsync(stop => HistoriesCommand.RunAsync(args[1..], stop));
if (args is [ResultsCommand.Name, ..])
    return ResultsCommand.Run(args[1..]);

var known = Benchmarks.All.ToDictionary(b => b.Name);
BenchmarkOptions options;
try
{
    options = BenchmarkOptions.Parse(args, [.. known.Keys]);
}
catch (ArgumentException fault)
{
    Console.Error.WriteLine(fault.Message);
    return 2;
}

if (options.ListOnly)
{
    foreach (var benchmark in Benchmarks.All)
        Console.WriteLine($"{benchmark.Name,-12} {benchmark.Summary}");
    Console.WriteLine($"{StudiesCommand.Name,-12} {StudiesCommand.Summary}");
    Console.WriteLine($"{ShapesCommand.Name,-12} {ShapesCommand.Summary}");
    Console.WriteLine($"{UntidyCommand.Name,-12} {UntidyCommand.Summary}");
    Console.WriteLine($"{HistoriesCommand.Name,-12} {HistoriesCommand.Summary}");
    Console.WriteLine($"{ResultsCommand.Name,-12} {ResultsCommand.Summary}");
    return 0;
}

IBenchmark[] configured =
    [new RealSizeBenchmark(options.RealSize), new VitBenchmark(options.RealSize.Peer), .. Benchmarks.Rounds(options.RealSize)];
foreach (var benchmark in configured)
    known[benchmark.Name] = benchmark;
var scratch = Directory.CreateTempSubdirectory("lamella-bench-").FullName;
try
{
    if (options.Alone)
    {
        RowWriter.WriteJson(options.JsonFile!, known[options.Names.Single()].Run(scratch));
        return 0;
    }

    Console.WriteLine(
        $"{Environment.ProcessorCount} processors, OMP_NUM_THREADS={Environment.GetEnvironmentVariable("OMP_NUM_THREADS") ?? "not set"}");
    Console.WriteLine($"Processor: {ProcessorName.Read()}");
    var rows = new List<BenchmarkRow>();
    foreach (var name in options.Names)
    {
        Console.WriteLine($"{name}: {known[name].Summary}");
        var part = Path.Combine(scratch, name + ".json");
        using var process = Process.Start(Environment.ProcessPath!,
            [typeof(Benchmarks).Assembly.Location, name, BenchmarkOptions.AloneOption, "--json", part, .. options.Forwarded]);
        process.WaitForExit();
        if (process.ExitCode != 0)
        {
            Console.Error.WriteLine($"{name} ended with exit code {process.ExitCode}.");
            return 1;
        }

        rows.AddRange(RowWriter.ReadJson(part));
    }

    Console.WriteLine();
    Console.Write(RowWriter.Table(rows));
    if (options.JsonFile is { } json)
        RowWriter.WriteJson(json, rows);
    return 0;
}
finally
{
    Directory.Delete(scratch, recursive: true);
}
