namespace Lamella.Faults;

/// <summary>The work of an order at a simulated site. Its values depend on the site, its data, the attempt and the model.</summary>
/// <param name="files">The downloaded files, by their hashes.</param>
internal sealed class ToyWork(SiteNode site, SimulatedFederation federation, RoundOrder asked, Dictionary<string, byte[]> files)
    : IOrderWork
{
    private readonly RunPlan plan = federation.PlanOf(asked.Run);
    private readonly int data = site.Withdrawals;
    private readonly long samples = CountSamples(site, asked);
    private float[] values = [];

    public long ReceivedBytes => files[asked.ModelSha256].Length;

    private MaskedLayout Layout => plan.Protocol.Plan[asked.Run.Strategy].Layout;

    public Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation) =>
        Task.FromResult(ToyTraining.PatientsOf(asked.Run, site.Samples));

    public Task<string> DescribeDataAsync(CancellationToken cancellation) => Task.FromResult($"{data} withdrawals");

    public Stream OpenPrevious(string sha256) => new MemoryStream(files[sha256]);

    public async Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        await site.TakeStepsAsync(progress, cancellation);
        if (site.Lie is not null)
            federation.Log.Count(FaultKind.LyingSite);
        var file = site.Lie is 2 ? ToyTraining.Garbage(order.Round) : CreateFile();
        federation.Truth.RecordPlain(file);
        var loss = order.Metrics.Contains(SiteMetrics.TrainingLoss) ? 0.5 : (double?)null;
        return (new UpdateMade(ToyTraining.NameOf(file), file.Length, samples, 0, site.Lie is 4 ? 0 : 10, loss, null, 0, ReceivedBytes),
            new MemoryStream(file));
    }

    /// <summary>Learns under which name the pipeline has stored the masked values.</summary>
    public Task AcceptAsync(IEnumerable<string> hashes, CancellationToken cancellation)
    {
        federation.Truth.RecordMasked(hashes.Single(), new MaskedUpdate(site.Site, asked, data, samples, values));
        if (!site.DiesAfterMasking)
            return Task.CompletedTask;
        site.DiesAfterMasking = false;
        throw new SimulatedCrash();
    }

    public Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation) =>
        throw new NotSupportedException("Toy models are not scored.");

    public LamellaException Reject() => new(ErrorCodes.WorkerGivenUp, "The simulated worker returns nonsense.", "Replace it.");

    private static long CountSamples(SiteNode site, RoundOrder order)
    {
        if (site.Lie is 3 && order.Kind != RoundKind.Preparation)
            return site.Samples * 100;
        return order.Attempt.IsForTester ? 0 : site.Samples;
    }

    private byte[] CreateFile()
    {
        using var file = new MemoryStream();
        if (asked.Kind == RoundKind.Preparation)
        {
            ToyTraining.Sums(site.Site, site.Samples, CovariateLayout.Summed(plan.Protocol).Length).Write(file);
            return file.ToArray();
        }

        values = asked.Kind == RoundKind.Counting ? Count() : asked.Kind == RoundKind.Tally ? Tally()
            : Layout.Fits is { } fits ? SumGradients(fits) : Train();
        values[0] += site.Lie is 0 ? float.NaN : site.NextDeviation();
        Layout.FormatOf(asked.Kind).Write(file, values);
        return file.ToArray();
    }

    /// <summary>Counts codes; the last column is rare in every other attempt.</summary>
    private float[] Count()
    {
        var counts = Enumerable.Repeat((float)RareCodes.Cap, (int)Layout.Codes!.Format.Count).ToArray();
        counts[2 * (plan.Protocol.Inputs.Clinical.Length - 1)] = asked.Attempt.Number % 2 == 0 ? 1 : (float)RareCodes.Cap;
        return counts;
    }

    /// <summary>Sums the gradients of a quadratic loss.</summary>
    private float[] SumGradients(FitPlan fits) => [.. fits.Read(new MemoryStream(files[asked.ControlSha256!])).Weights
        .Select((weight, i) => (float)(site.Samples * 0.02 * (1 + i) * (weight - Math.Sin(site.Site.Value[^1] + data + i))))];

    private float[] Train()
    {
        var model = Safetensors.Read(new MemoryStream(files[asked.ModelSha256]), plan.Manifest, "model");
        var delta = ToyTraining.Delta(site.Site, model, (10 * asked.Round) + (3 * asked.Attempt.Number) + data);
        return plan.Strategy.HasControl ? [.. delta, .. ToyTraining.Control(delta)] : delta;
    }

    /// <summary>Gets cells that depend on the round, the site's data and the totals so far.</summary>
    private float[] Tally() => [.. Enumerable.Range(0, (int)Layout.FormatOf(RoundKind.Tally).Count)
        .Select(cell => (float)(site.Samples + Math.Sin(cell + asked.Round + data + asked.Attempt.Tally!.Value.Sum(t => t.Cells[0]))))];
}
