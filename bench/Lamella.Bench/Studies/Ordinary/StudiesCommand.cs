namespace Lamella.Bench;

/// <summary><c>bench studies</c>: drafts, checks and runs the ordinary studies, and compares each report with its predictions.</summary>
internal static class StudiesCommand
{
    public const string Name = "studies";
    public const string Summary = "ordinary studies on real data, from draft to report; runs only by name, and has its own --list";

    /// <returns>0 if a study ran and all that ran agree; 2 for invalid arguments or after an interruption; otherwise 1.</returns>
    public static Task<int> RunAsync(IReadOnlyList<string> arguments) => BenchCommand.RunAsync(async cancellation =>
    {
        var options = StudiesOptions.Parse(arguments);
        if (!options.ListOnly)
            return await RunAsync(options, Console.Out, cancellation);
        foreach (var study in OrdinaryStudies.Studies)
            Console.WriteLine($"{study.Name,-17} {study.Summary}");
        return 0;
    });

    private static async Task<int> RunAsync(StudiesOptions options, TextWriter output, CancellationToken cancellation)
    {
        if (options.JsonFile is not null)
            Directory.CreateDirectory(Path.GetDirectoryName(options.JsonFile)!);
        var folder = BenchCommand.CreateFolder(options.Output, Name);
        var results = new List<StudyResult>();
        try
        {
            foreach (var series in OrdinaryStudies.Select(options.Names))
            {
                await using var runner = new SeriesRunner(series, Path.Combine(folder, series.Studies[0].Name), options.IsDeployed);
                foreach (var study in series.Studies)
                {
                    await output.WriteLineAsync($"{study.Name}: {study.Summary}", cancellation);
                    results.Add(await runner.RunAsync(study, cancellation));
                    await output.WriteLineAsync(StudyResultText.Describe(results[^1]), cancellation);
                }
            }
        }
        finally
        {
            if (options.Output is null)
                Directory.Delete(folder, recursive: true);
        }

        await output.WriteLineAsync(StudyResultText.Summarise(results), cancellation);
        if (options.JsonFile is not null)
            RowWriter.WriteJson(options.JsonFile, [.. results.SelectMany(result => result.ToRows())]);
        return StudyResult.IsSuccess(results) ? 0 : 1;
    }
}
