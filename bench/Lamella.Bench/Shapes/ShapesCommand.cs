using System.Diagnostics;

namespace Lamella.Bench;

/// <summary><c>bench shapes</c>: makes up studies whose truth is known, runs them as a user does, and judges what they print.</summary>
internal static class ShapesCommand
{
    public const string Name = "shapes";
    public const string Alias = "consortia";
    public const string Summary = "made-up studies of every kind, checked against their truth; runs only by name, and has its own --list";

    /// <returns>0 if no rule is broken outside the known failures; otherwise 1.</returns>
    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> arguments, CancellationToken cancellation)
    {
        var options = new ShapesOptions(arguments);
        var shapes = options.ListShapes().ToList();
        var output = Console.Out;
        if (options.ListOnly)
        {
            shapes.ForEach(shape => output.WriteLine($"{shape.Seed}: {shape}"));
            output.WriteLine(ShapesLog.DescribeCoverage(shapes));
            return 0;
        }

        var folder = BenchCommand.CreateFolder(options.Output, Name);
        output.WriteLine($"A seed that is named, fails or makes a false claim keeps its folder in {folder}");
        var log = new ShapesLog(output);
        var error = Console.Error;
        try
        {
            // Some commands print their progress to the console itself.
            Console.SetOut(TextWriter.Null);
            Console.SetError(TextWriter.Null);
            await Parallel.ForEachAsync(shapes, cancellation, (shape, stop) => RunAsync(shape, folder, log, options, stop));
        }
        catch (OperationCanceledException)
        {
            log.Summarise(ReadProcessorSeconds());
            throw;
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
        }

        var rows = log.Summarise(ReadProcessorSeconds());
        if (options.JsonFile is not null)
            RowWriter.WriteJson(options.JsonFile, rows);
        return rows.TrueForAll(row => row.Met) ? 0 : 1;
    }

    private static async ValueTask RunAsync(StudyShape shape, string folder, ShapesLog log, ShapesOptions options,
        CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var own = Path.Combine(folder, $"{shape.Seed}");
        var trail = await ShapeRunner.RunAsync(shape, own, options.EndsAtReport, cancellation, hasSequel: true);
        lock (log)
        {
            var isWorthKeeping = log.Add(trail, watch.Elapsed.TotalSeconds);
            if (!isWorthKeeping && !options.IsReplay)
                Directory.Delete(trail.Folder, recursive: true);
        }
    }

    /// <summary>Reads the time of this process and, on Linux, of the children that it has waited for.</summary>
    private static double ReadProcessorSeconds()
    {
        if (!OperatingSystem.IsLinux())
            return Environment.CpuUsage.TotalTime.TotalSeconds;

        // proc(5): utime, stime, cutime and cstime are the 12th to 15th field after the name, in hundredths of a second.
        var fields = File.ReadAllText("/proc/self/stat").Split(") ")[^1].Split(' ');
        return fields[11..15].Sum(double.Parse) / 100;
    }
}
