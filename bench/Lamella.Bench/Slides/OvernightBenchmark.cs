using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>Runs <c>slides extract</c> as a hospital does, with DINOv2-S in fast8 and the budget "overnight".</summary>
internal sealed class OvernightBenchmark : IBenchmark
{
    private const int SlideCount = 3, Width = 24_000, BareTiles = 960;

    public string Name => "overnight";

    public string Summary => "slide files to bags with DINOv2-S in fast8, against the encoder alone and against the trial's estimate";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("dinov2-small") is not { } weights)
            return [BenchmarkRow.Plain("overnight/needs dinov2-small in LAMELLA_DATA", null, "")];
        PaintedSlideBuilder.Build(new() { OutputFolder = Path.Combine(scratch, "built"), Slides = SlideCount, Width = Width });
        var registry = new EncoderRegistry(Path.Combine(scratch, "encoders"));
        var added = registry.Add(weights, "Apache-2.0").Encoder;
        RunCommand(scratch, "encoder", "contract", added.Name, "--precision", "fast8", "--budget", "overnight", "--out", "contract.json");
        using var bare = BareEncoder.Open(registry, added, EncoderPrecision.Fast8);

        var bareBefore = BareEncoder.MeasureRate(bare, BareTiles);
        var run = RunCommand(scratch, "slides", "extract", "built/slides", "--contract", "contract.json", "--out", "store", "--json");
        var bareAfter = BareEncoder.MeasureRate(bare, BareTiles);

        var result = JsonNode.Parse(run.Output)!;
        var time = TimeSpan.Parse((string)result["summary"]!["elapsed"]!, CultureInfo.InvariantCulture);
        var estimate = TimeSpan.Parse((string)result["trial"]!["time"]!, CultureInfo.InvariantCulture);
        var rate = (long)result["summary"]!["tiles"]! / time.TotalSeconds;
        return
        [
            BenchmarkRow.OfLimit("overnight/slide files to bags", new(rate, (bareBefore + bareAfter) / 2), "tiles/s", 0.9),
            BenchmarkRow.Plain("overnight/slides in 12 hours", SlideCount * 12 / time.TotalHours, "slides"),
            BenchmarkRow.AtMost("overnight/memory of the command and its worker", run.Mebibytes, "MiB", 1024),
            BenchmarkRow.Plain("overnight/estimated time", estimate.TotalSeconds, "s"),
            BenchmarkRow.Plain("overnight/time", time.TotalSeconds, "s"),
            BenchmarkRow.AtMost("overnight/error of the estimate", 100 * Math.Abs((estimate / time) - 1), "%", 25),
        ];
    }

    private static (string Output, double Mebibytes) RunCommand(string home, params string[] arguments)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "Lamella.Cli.dll");
        using var process = Process.Start(new ProcessStartInfo(Environment.ProcessPath!, ["exec", program, .. arguments])
        {
            WorkingDirectory = home,
            RedirectStandardOutput = true,
            Environment = { [LamellaHome.Variable] = home },
        })!;
        var output = process.StandardOutput.ReadToEndAsync();
        var peak = 0.0;
        while (!process.WaitForExit(TimeSpan.FromSeconds(0.5)))
            peak = Math.Max(peak, SumPeaks($"{process.Id}"));
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"'{string.Join(' ', arguments)}' ended with exit code {process.ExitCode}.");
        return (output.GetAwaiter().GetResult(), peak);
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
}
