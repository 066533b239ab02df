using System.Runtime.InteropServices;

namespace Lamella.Bench;

/// <summary>Measures the share of an extraction's processor time that single threads have, with an encoder that costs nothing.</summary>
internal static class SerialShare
{
    /// <summary>CLOCK_THREAD_CPUTIME_ID of Linux.</summary>
    private const int ThreadClock = 3;

    /// <param name="scratch">The folder that has the folder of slides.</param>
    public static double Measure(string scratch)
    {
        // The first run compiles the code.
        Extract(scratch, "serial-0");
        return Extract(scratch, "serial-1");
    }

    private static double Extract(string scratch, string name)
    {
        using var encoder = new FreeEncoder();
        var folder = Path.Combine(scratch, "slides");
        var job = new ExtractionJob { SlideFolder = folder, Contract = ExtractionContract.Usual, Encoder = encoder };
        using var store = SlideStore.OpenForWriting(Path.Combine(scratch, name), job.Contract);
        using var stop = new CancellationTokenSource();
        var files = SlideSearch.List(job.SlideFolder).Slides;
        var ofProcess = Environment.CpuUsage.TotalTime;
        var ofCollector = GC.GetTotalPauseDuration();
        var ofCommitter = ReadThreadTime();
        var ofPreparer = TimeSpan.Zero;
        var preparer = new SlidePreparer(job, store, files, stop.Token);
        var tally = new ExtractionTally(job, files.Count, preparer.Bytes, new Dictionary<string, SlideRecord>());
        Extractor.Run(job, store, PrepareAll(), new BagCommitter(job, store).Commit, tally, stop);

        // The garbage collector stops all threads, so its time is serial too.
        var serial = ReadThreadTime() - ofCommitter + ofPreparer + encoder.ThreadTime + GC.GetTotalPauseDuration() - ofCollector;
        return serial / (Environment.CpuUsage.TotalTime - ofProcess);

        IEnumerable<SlideWork> PrepareAll()
        {
            foreach (var file in files)
                yield return preparer.Prepare(file);
            ofPreparer = ReadThreadTime();
        }
    }

    /// <summary>Reads the processor time of the calling thread since its start.</summary>
    private static TimeSpan ReadThreadTime()
    {
        var time = new long[2];
        _ = ReadClock(ThreadClock, time);
        return TimeSpan.FromSeconds(time[0] + (time[1] / 1e9));
    }

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int ReadClock(int clock, [Out] long[] secondsAndNanoseconds);

    /// <summary>Has the features of UNI, but leaves them zero. One thread calls it, whose time is serial too.</summary>
    private sealed class FreeEncoder : ITileEncoder
    {
        public TimeSpan ThreadTime { get; private set; }

        public FeatureContract Contract => ExtractionContract.Usual.ToFeatureContract(Dimension);

        public int Dimension => 1024;

        public int InputSize => ExtractionContract.Usual.TileSize;

        public int Batch => 128;

        public string Device => "nothing";

        public void Encode(ReadOnlySpan<byte> rgb, Span<float> features) => ThreadTime = ReadThreadTime();

        public void Dispose()
        {
        }
    }
}
