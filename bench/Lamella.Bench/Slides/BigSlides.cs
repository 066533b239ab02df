using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>What one <c>slides extract</c> has cost, from its start to its end, with its workers.</summary>
/// <param name="Result">What it printed.</param>
internal sealed record ExtractionCost(double Seconds, double ProcessorSeconds, double Mebibytes, JsonNode Result)
{
    public long Tiles => (long)Result["summary"]!["tiles"]!;

    /// <summary>Gets the time from the moment at which the extraction took up its first slide.</summary>
    public double SecondsFromFirstSlide =>
        (Ended - Result["slides"]!.AsArray().Min(slide => (DateTimeOffset)slide!["examined"]!)).TotalSeconds;

    public DateTimeOffset Ended { get; init; }

    /// <summary>Gets the time of the extraction's own worker, from its start.</summary>
    public TimeSpan AfterTrial => TimeSpan.Parse((string)Result["summary"]!["elapsed"]!, CultureInfo.InvariantCulture);
}

/// <summary>Slides of a real scan's size, on which <c>slides extract</c> takes turns with Python.</summary>
internal sealed class BigSlides
{
    /// <summary>Another program on the machine can only slow a run, so the best of these counts.</summary>
    public const int Turns = 3;

    private readonly string scratch;
    private readonly List<string> files;

    /// <param name="tiles">The folder of real tiles that the slides repeat.</param>
    public BigSlides(string scratch, string tiles, int count)
    {
        this.scratch = scratch;
        var folder = Directory.CreateDirectory(Path.Combine(scratch, "slides")).FullName;
        files = [.. Enumerable.Range(1, count).Select(seed => Path.Combine(folder, $"slide-{seed}.svs"))];

        // The first run may install Python.
        RunPython("big_slide", tiles, files[0], "1");
        AllCores.ForEach([.. Enumerable.Range(2, count - 1)], seed => RunPython("big_slide", tiles, files[seed - 1], $"{seed}"));
    }

    /// <summary>Runs a command of Lamella that is not measured.</summary>
    public void Prepare(params string[] arguments)
    {
        using var process = Process.Start(Describe(arguments))!;
        ReadOutput(process);
    }

    /// <summary>Extracts all slides into a new store, in the sandbox.</summary>
    public ExtractionCost Extract(string store, params string[] options)
    {
        using var meter = new ProcessorMeter();
        var start = Stopwatch.GetTimestamp();
        using var process = meter.Start(Describe(["slides", "extract", "slides", "--out", store, "--json", .. options]));
        var output = Task.Run(() => ReadOutput(process));
        var peak = 0.0;
        while (!process.WaitForExit(TimeSpan.FromSeconds(0.25)))
            peak = Math.Max(peak, SumPeaks($"{process.Id}"));
        var seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
        var ended = TimeProvider.System.GetUtcNow();
        return new ExtractionCost(seconds, meter.ReadSeconds(), peak, JsonNode.Parse(output.GetAwaiter().GetResult())!) { Ended = ended };
    }

    /// <summary>Gives Python one slide, and the tiles of one bag. All slides have their tissue in the same places.</summary>
    /// <param name="work">What slide_peer.py does.</param>
    public double AskPeer(string work, string store, int slide)
    {
        var bags = Directory.GetFiles(Path.Combine(scratch, store, "bags"), "*.h5").Order(StringComparer.Ordinal).ToList();
        return double.Parse(RunPython("slide_peer", work, files[slide], bags[slide]), CultureInfo.InvariantCulture);
    }

    public static string RunPython(string module, params string[] arguments)
    {
        var python = Path.Combine(RealData.RepositoryRoot, "bench", "python", "run.sh");
        using var process = Process.Start(new ProcessStartInfo(python, ["-m", module, .. arguments]) { RedirectStandardOutput = true })!;
        return ReadOutput(process);
    }

    private static string ReadOutput(Process process)
    {
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        if (process.ExitCode == 0)
            return output;

        var command = string.Join(' ', process.StartInfo.ArgumentList);
        throw new InvalidOperationException($"'{command}' ended with exit code {process.ExitCode}.");
    }

    /// <summary>Adds up the peak memory of a process and its descendants, in MiB.</summary>
    private static double SumPeaks(string process)
    {
        try
        {
            var children = Directory.GetDirectories($"/proc/{process}/task")
                .SelectMany(task => File.ReadAllText(Path.Combine(task, "children")).Split(' ', StringSplitOptions.RemoveEmptyEntries));
            return (PeakMemory.Parse(File.ReadLines($"/proc/{process}/status")) ?? 0) + children.Sum(SumPeaks);
        }
        catch (IOException)
        {
            // It has ended.
            return 0;
        }
    }

    private ProcessStartInfo Describe(string[] arguments)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "Lamella.Cli.dll");
        return new ProcessStartInfo(Environment.ProcessPath!, ["exec", program, .. arguments])
        {
            WorkingDirectory = scratch,
            RedirectStandardOutput = true,
            Environment = { [LamellaHome.Variable] = scratch },
        };
    }
}
