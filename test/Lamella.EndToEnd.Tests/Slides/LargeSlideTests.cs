using System.Diagnostics;

namespace Lamella.EndToEnd.Tests;

/// <summary>A slide of 60,000 x 60,000 px with sparse tissue goes through in bounded memory.</summary>
public sealed class LargeSlideTests : FolderTests
{
    private const int Side = 60_000;
    private const double MaxMegabytes = 1500;

    [Fact(Explicit = true)]
    public async Task The_peak_memory_of_the_worker_stays_under_a_bound()
    {
        Directory.CreateDirectory(PathOf("slides"));
        var built = Stopwatch.GetTimestamp();
        PyramidWriter.Write(PathOf("slides", "large.tif"), Side, Side, new SparseTissue(),
            new PyramidOptions { MicronsPerPixel = 0.5, Threads = 2 });
        var allTiles = ExtractionContract.Usual with { MaxTiles = 0 };
        allTiles.Write(PathOf("contract.json"));
        var started = Stopwatch.GetTimestamp();

        using var extraction = LamellaProcess.Start("slides", "extract", LamellaCommand.Unconfined,
            PathOf("slides"), "--out", PathOf("store"), "--contract", PathOf("contract.json"), "--json");
        var memory = new WorkerMemory(extraction.Id);
        await Eventually.HoldsAsync(
            () =>
            {
                memory.Sample();
                return extraction.HasExited;
            },
            LamellaProcess.Longest);

        var (exit, output, errors) = await extraction.WaitAsync();
        Assert.True(exit == 0, errors);
        var peak = memory.PeakMegabytes ?? throw new InvalidOperationException("No worker of the command was seen.");
        var tiles = JsonElement.Parse(output).GetProperty("summary").GetProperty("tiles").GetInt32();
        TestContext.Current.TestOutputHelper!.WriteLine($"60,000 x 60,000 px: {tiles} tiles, worker's peak {peak:F0} MB, "
            + $"{Stopwatch.GetElapsedTime(started).TotalSeconds:F1} s (built in {Stopwatch.GetElapsedTime(built, started).TotalSeconds:F1} "
            + $"s, {new FileInfo(PathOf("slides", "large.tif")).Length / 1e6:F0} MB)");
        // Islands of 3,000 px every 12,000 px: 25 of them, each about 12 x 12 tiles of 224 px.
        Assert.InRange(tiles, 2500, 5000);
        Assert.InRange(peak, 50, MaxMegabytes);
    }

    /// <summary>Islands of stained texture on glass.</summary>
    private sealed class SparseTissue : IRegionPainter
    {
        private const int Every = 12_000, Island = 3000;

        public (byte Red, byte Green, byte Blue) Ground => (244, 243, 245);

        public bool Paint(int x, int y, int side, Span<byte> rgb)
        {
            if (x % Every >= Island && (x + side) / Every == x / Every || y % Every >= Island && (y + side) / Every == y / Every)
                return false;
            var any = false;
            for (var row = 0; row < side; row++)
            {
                for (var column = 0; column < side; column++)
                {
                    if ((x + column) % Every >= Island || (y + row) % Every >= Island)
                        continue;
                    any = true;
                    var at = ((row * side) + column) * 3;
                    var nucleus = (((x + column) / 7) * 31 + ((y + row) / 7) * 17) % 5 == 0;
                    (rgb[at], rgb[at + 1], rgb[at + 2]) = nucleus ? ((byte)96, (byte)64, (byte)140) : ((byte)222, (byte)150, (byte)190);
                }
            }

            return any;
        }
    }
}
