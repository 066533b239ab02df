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
            return Record(RowWriter.ReadJson(saved)) ? 0 : 1;

        var sections = ReadPage().Cells.ToLookup(cell => cell.Section, cell => cell.Benchmark);
        if (arguments is [var kept] && !sections.Contains(kept) && SectionScript.HasRunIn(kept))
            return Record(FolderFigures.Read(kept)) ? 0 : 1;
        if (arguments is [var script] && !sections.Contains(script) && SectionScript.Exists(script))
            return RunScript(script) ? 0 : 1;
        if (arguments is not [var section] || !sections.Contains(section))
        {
            Console.Error.WriteLine("Name a script of bench/sections, its folder in artifacts/results, a file from --json, or a section:");
            foreach (var known in sections)
                Console.Error.WriteLine($"  ./lamella bench {Name} {known.Key}");
            return 2;
        }

        var isComplete = true;
        foreach (var name in sections[section].Distinct())
            isComplete &= SectionScript.Exists(name) ? RunScript(name) : RunBenchmark(name);
        return isComplete ? 0 : 1;
    }

    private static ResultsPage ReadPage() => new(File.ReadAllText(ResultsPage.File));

    private static bool RunScript(string name)
    {
        if (SectionScript.NeedsData(name) && RealData.Find() is null)
        {
            Console.Error.WriteLine(
                $"{name}.sh needs the public data, but {RealData.Folder} does not exist. Name their folder in LAMELLA_DATA.");
            return false;
        }

        var folder = SectionScript.GetFolder(name);
        var hasSucceeded = SectionScript.Run(name);
        if (!hasSucceeded)
            Console.Error.WriteLine($"A command of {name}.sh failed. Its files are in {folder}.");
        return Record(FolderFigures.Read(folder)) && hasSucceeded;
    }

    private static bool RunBenchmark(string name)
    {
        using var scratch = new TemporaryFolder();
        var figures = scratch.File(name + ".json");
        using var process = Process.Start(Environment.ProcessPath!, [typeof(Benchmarks).Assembly.Location, name, "--json", figures]);
        process.WaitForExit();

        // A benchmark that misses its target still writes its figures, and the page shows the miss.
        return Record(File.Exists(figures) ? RowWriter.ReadJson(figures) : []);
    }

    private static bool Record(IReadOnlyList<BenchmarkRow> rows)
    {
        if (rows.Count == 0)
        {
            Console.Error.WriteLine("The benchmark gave no figure. If it needs public data, set LAMELLA_DATA.");
            return false;
        }

        var page = ReadPage();
        if (!page.Cells.Any(cell => cell.IsMeasuredBy(rows)))
        {
            Console.WriteLine(RowWriter.Table(rows));
            return true;
        }

        var missing = page.Fill(rows);
        File.WriteAllText(ResultsPage.File, page.Text);
        foreach (var figure in missing)
            Console.Error.WriteLine($"Not measured, and left as it was: {figure}");
        Console.WriteLine($"The figures are in {ResultsPage.File}. Check that the sentences around them still hold.");
        return missing.Count == 0;
    }
}
