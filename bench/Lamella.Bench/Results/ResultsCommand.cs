using System.Diagnostics;

namespace Lamella.Bench;

/// <summary><c>bench results</c>: runs the benchmarks of a section of docs/results.md, and writes their figures into its tables.</summary>
internal static class ResultsCommand
{
    public const string Name = "results";
    public const string Summary = "measures a section of docs/results.md again, and fills its tables; also takes a file from --json";

    /// <returns>0 if every figure was measured, 2 for invalid arguments, and otherwise 1.</returns>
    public static int Run(string[] arguments)
    {
        if (arguments is [var saved] && saved.EndsWith(".json", StringComparison.Ordinal) && File.Exists(saved))
            return Record(saved) ? 0 : 1;

        var sections = ReadPage().Cells.ToLookup(cell => cell.Section, cell => cell.Benchmark);
        if (arguments is not [var section] || !sections.Contains(section))
        {
            Console.Error.WriteLine("Name a file that a benchmark wrote with --json, or one of these sections:");
            foreach (var known in sections)
                Console.Error.WriteLine($"  ./lamella bench {Name} {known.Key}");
            return 2;
        }

        using var scratch = new TemporaryFolder();
        var isComplete = true;
        foreach (var benchmark in sections[section].Distinct())
        {
            // A benchmark that misses its target still writes its figures, and the page shows the miss.
            var figures = scratch.File(benchmark + ".json");
            using var process =
                Process.Start(Environment.ProcessPath!, [typeof(Benchmarks).Assembly.Location, benchmark, "--json", figures]);
            process.WaitForExit();
            isComplete &= Record(figures);
        }

        return isComplete ? 0 : 1;
    }

    private static ResultsPage ReadPage() => new(File.ReadAllText(ResultsPage.File));

    private static bool Record(string figures)
    {
        var rows = File.Exists(figures) ? RowWriter.ReadJson(figures) : [];
        if (rows.Count == 0)
        {
            Console.Error.WriteLine("The benchmark gave no figure. If it needs public data, set LAMELLA_DATA.");
            return false;
        }

        var page = ReadPage();
        var missing = page.Fill(rows);
        File.WriteAllText(ResultsPage.File, page.Text);
        foreach (var figure in missing)
            Console.Error.WriteLine($"Not measured, and left as it was: {figure}");
        Console.WriteLine($"The figures are in {ResultsPage.File}. Check that the sentences around them still hold.");
        return missing.Count == 0;
    }
}
