namespace Lamella.Faults;

/// <summary>The work of an order at a simulated site: steps that take virtual time, then a commit.</summary>
internal sealed class ToyWork(SiteNode site, SimulatedFederation federation, RunId run, byte[] model) : IOrderWork
{
    private const int Steps = 10;

    public long ReceivedBytes => model.Length;

    /// <summary>Every study has its own patients.</summary>
    public Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation) =>
        Task.FromResult(new SummedPatients(new SiteMap { Tables = [] }, [run.ProtocolSha256], site.Samples));

    public async Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        for (var step = 1; step <= Steps; step++)
        {
            await federation.Time.DelayAsync(site.StepTime, cancellation);
            progress(new JobProgress(step, Steps, 0));
        }

        await federation.Time.DelayAsync(site.StepTime, cancellation);
        if (site.WorkFails)
        {
            federation.Log.Count(FaultKind.WorkFails);
            throw new LamellaException(ErrorCodes.WorkerDied, "The simulated worker died.", "Wait.");
        }

        var (report, file) = SiteCommit.Of(site, federation, order, model);
        return (report, new MemoryStream(file));
    }

    public Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation) =>
        throw new NotSupportedException("Toy models are not scored.");

    public LamellaException Reject() => new(ErrorCodes.WorkerGivenUp, "The simulated worker returns nonsense.", "Replace it.");
}
