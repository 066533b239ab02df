namespace Lamella.Simulation;

/// <summary>The work of an order at a simulated site; its files come straight from the coordinator's store, which checks them.</summary>
internal sealed class InProcessWork(SiteId site, SiteOrder asked, IBlobStore blobs, ISimulatedWork work) : IOrderWork
{
    public long ReceivedBytes { get; } = CountBytes(blobs, asked);

    public Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation) =>
        Task.FromResult(work.DescribeSums(site, asked.Run, nameKey));

    /// <summary>A simulation's folder belongs to one set of data.</summary>
    public Task<string> DescribeDataAsync(CancellationToken cancellation) => Task.FromResult("");

    public Stream OpenPrevious(string sha256) => blobs.OpenRead(sha256);

    public async Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        using var model = blobs.OpenRead(order.ModelSha256);
        using var control = order.ControlSha256 is null ? null : blobs.OpenRead(order.ControlSha256);
        using var totals = order.AggregatesSha256 is null ? null : blobs.OpenRead(order.AggregatesSha256);
        var inputs = new RoundInputs(model, control, totals) { AreChecked = true };
        var (report, path) = await work.TrainAsync(site, order, inputs, cancellation);
        return (report, File.OpenRead(path));
    }

    public Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation) =>
        work.ScoreAsync(site, order, cancellation);

    private static long CountBytes(IBlobStore blobs, SiteOrder order)
    {
        var (model, control, totals) = RoundFiles.HashesOf(order);
        return new[] { model, control, totals }.OfType<string>().Sum(sha256 =>
        {
            using var file = blobs.OpenSlices(sha256);
            return file.Length;
        });
    }
}
