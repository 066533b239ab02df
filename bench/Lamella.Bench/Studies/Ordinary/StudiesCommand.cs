using System.Runtime.InteropServices;

namespace Lamella.Bench;

/// <summary><c>bench studies</c>: drafts, checks and runs the ordinary studies, and compares each report with its predictions.</summary>
internal static class StudiesCommand
{
    public const string Name = "studies";
    public const string Summary = "ordinary studies on real data, from draft to report; runs only by name, and has its own --list";

    /// <returns>0 if a study ran and all that ran agree; 2 for invalid arguments or after an interruption; otherwise 1.</returns>
    public static async Task<int> RunAsync(IReadOnlyList<string> arguments)
    {
        using var stop = new CancellationTokenSource();
        using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        try
        {
            var options = StudiesOptions.Parse(arguments);
            if (!options.ListOnly)
                return await RunAsync(options, Console.Out, stop.Token);
            foreach (var study in OrdinaryStudies.Studies)
                Console.WriteLine($"{study.Name,-17} {study.Summary}");
            return 0;
        }
        catch (Exception fault) when (fault is ArgumentException or OperationCanceledException)
        {
            await Console.Error.WriteLineAsync(stop.IsCancellationRequested ? "Stopped." : fault.Message);
            return 2;
        }

        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = !stop.IsCancellationRequested;
            stop.Cancel();
        }
    }

    private static async Task<int> RunAsync(StudiesOptions options, TextWriter output, CancellationToken cancellation)
    {
        if (File.Exists(options.Output) || (Directory.Exists(options.Output) && Directory.EnumerateFileSystemEntries(options.Output).Any()))
            throw new ArgumentException($"{options.Output} is in use. Choose a new or empty folder with --out.");
        if (options.JsonFile is not null)
            Directory.CreateDirectory(Path.GetDirectoryName(options.JsonFile)!);
        var folder = options.Output ?? Directory.CreateTempSubdirectory("lamella-studies-").FullName;
        var results = new List<StudyResult>();
        try
        {
            foreach (var series in OrdinaryStudies.Select(options.Names))
            {
                await using var runner = new SeriesRunner(series, Path.Combine(folder, series.Studies[0].Name), options.IsDeployed);
                foreach (var study in series.Studies)
                {
                    await output.WriteLineAsync($"{study.Name}: {study.Summary}");
                    results.Add(await runner.RunAsync(study, cancellation));
                    await output.WriteLineAsync(StudyResultText.Describe(results[^1]));
                }
            }
        }
        finally
        {
            if (options.Output is null)
                Directory.Delete(folder, recursive: true);
        }

        await output.WriteLineAsync(StudyResultText.Summarise(results));
        if (options.JsonFile is not null)
            RowWriter.WriteJson(options.JsonFile, [.. results.SelectMany(result => result.ToRows())]);
        return StudyResult.IsSuccess(results) ? 0 : 1;
    }
}
