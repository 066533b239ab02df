namespace Lamella.Worker;

/// <summary>Makes feature bags from files of tiles.</summary>
internal static class BagsHandler
{
    /// <exception cref="LamellaException">A file is missing or invalid.</exception>
    public static BagsReport Run(BagsJob job, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var index = TileIndex.Read(job.Index, job.IndexOptions.Deserialize<TileIndexOptions>());
        var options = job.EncoderOptions.Deserialize<OnnxEncoderOptions>()! with { CudaRuntime = job.CudaRuntime };
        var side = options.TileSize > 0 ? options.TileSize : TileDecoder.CommonSize(job.Tiles[0], index.Patients.SelectMany(p => p.Tiles));
        if (side is < 32 or > 4096)
            throw new LamellaException(ErrorCodes.UsageWrong, $"--tile-size {side} is out of range.", "Use a value from 32 to 4096.");
        using ITileEncoder encoder = job.Encoder is null ? new BuiltInEncoder(side, options.MicronsPerPixel)
            : new OnnxEncoder(job.Encoder, options with { TileSize = side });
        var build = new BagBuildOptions
        {
            TileFolder = job.Tiles[0],
            Index = index,
            Encoder = encoder,
            OutputFolder = job.Output,
            PositiveShare = job.PositiveShare,
            Progress = new Reporter(progress, TimeProvider.System),
        };
        return new BagsReport(BagBuilder.Run(build, cancellation), encoder.Contract);
    }

    private sealed class Reporter(Action<JobProgress> report, TimeProvider time) : IProgress<BagProgress>
    {
        private readonly long start = time.GetTimestamp();

        public void Report(BagProgress value) => report(new JobProgress(value.TilesDone, value.TilesTotal, SecondsLeft: value.TilesDone == 0
            ? null : time.GetElapsedTime(start).TotalSeconds * (value.TilesTotal - value.TilesDone) / value.TilesDone));
    }
}
