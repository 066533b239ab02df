namespace Lamella.Faults;

/// <summary>The work of an order at a simulated site: steps that take virtual time, then a commit.</summary>
internal sealed class ToyWork(SiteNode site, SimulatedFederation federation, RunId run, byte[] model) : IOrderWork
{
    public long ReceivedBytes => model.Length;

    public Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation) =>
        Task.FromResult(ToyTraining.PatientsOf(run, site.Samples));

    public Task<string> DescribeDataAsync(CancellationToken cancellation) => throw new NotSupportedException("The study has no masks.");

    public Stream OpenPrevious(string sha256) => throw new NotSupportedException("The study has no masks.");

    public async Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        await site.TakeStepsAsync(progress, cancellation);
        var (report, file) = SiteCommit.Of(site, federation, order, model);
        return (report, new MemoryStream(file));
    }

    public Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation) =>
        throw new NotSupportedException("Toy models are not scored.");

    public LamellaException Reject() => new(ErrorCodes.WorkerGivenUp, "The simulated worker returns nonsense.", "Replace it.");
}
