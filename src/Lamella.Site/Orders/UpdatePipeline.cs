namespace Lamella.Site;

/// <summary>
/// The one way from an order to what a site may sign, for hospitals and simulations alike: the work is done, its result is checked, numbers
/// about patients are registered as released, and the update is masked and stored.
/// </summary>
internal sealed class UpdatePipeline(ReleaseRegister releases, IUpdateStore updates)
{
    private const int BufferBytes = 1 << 18;

    /// <summary>Gets the site's mask keys; null if it cannot work for masked studies.</summary>
    public SiteMasks? Masks { get; init; }

    /// <summary>Gets the hospital's privacy budget; null if none is kept.</summary>
    public PrivacyBudget? Budget { get; init; }

    /// <summary>Gets the key under which the budget and the register name patients.</summary>
    internal byte[] NameKey => releases.NameKey;

    internal StepChecker Steps { get; init; } = new();

    /// <summary>Executes a round's order; a repeated order gives the same bytes.</summary>
    /// <exception cref="LamellaException">The work failed, or its sums may not be released.</exception>
    public async Task<UpdateMade> TrainAsync(RoundOrder order, StudyState study, IOrderWork work, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var masker = order.Attempt is null ? null : await BeginMaskedAsync(order, study, work, cancellation);
        var made = order.Kind == RoundKind.Preparation
            ? await SumAsync(order, study.Protocol.ForModel(order.Run.Strategy), work,
                masker is null ? (sums, report) => Save(order.Run, sums, report) : masker.Save, progress, cancellation)
            : await RunAsync(order, work,
                masker is null ? (report, file) => Import(order.Run, study.Protocol, report, file) : masker.Import, progress, cancellation);
        await work.AcceptAsync([made.Update], cancellation);
        return made;
    }

    /// <summary>Scores a run's models; asked again, it gives the scores that were released.</summary>
    /// <exception cref="LamellaException">Scoring failed.</exception>
    public async Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, StudyState study, IOrderWork work,
        CancellationToken cancellation)
    {
        if (releases.ScoresOf(order.Run, order.ModelSha256) is { } released)
            return released;
        var scores = await work.ScoreAsync(order, cancellation);
        if (scores.IsDefault || !WorkerResultValidator.IsValid(study.Protocol, order.Run.Seed, scores, order.ModelSha256))
            throw work.Reject();
        await work.AcceptAsync(scores.Select(s => s.Model), cancellation);
        releases.Record(order.Run, scores);
        return scores;
    }

    /// <summary>Checks that the attempt holds and that the order follows from the last sum, and books a step with noise.</summary>
    private async Task<UpdateMasker> BeginMaskedAsync(RoundOrder order, StudyState study, IOrderWork work, CancellationToken cancellation)
    {
        var masker = new UpdateMasker(Masks!, write => updates.Save(order.Run, write), order, study,
            await work.DescribeDataAsync(cancellation));
        Steps.Require(order, study.Protocol, work.OpenPrevious);
        if (study.Plan[order.Run.Strategy].SpendsBudget(order.Kind) && Budget is not null)
            await Budget.BookAsync(study, order, () => work.DescribeSumsAsync(releases.NameKey, cancellation));
        return masker;
    }

    /// <summary>Gets the registered sums: they are made only once for the same patients, even after exclusions.</summary>
    private async Task<UpdateMade> SumAsync(RoundOrder order, StudyProtocol protocol, IOrderWork work,
        Func<ColumnSums, UpdateMade, UpdateMade> save, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var summed = await work.DescribeSumsAsync(releases.NameKey, cancellation);
        return releases.Find(protocol, summed) is { } released
            ? save(released, new UpdateMade("", 0, summed.Trained, 0, 0, null, null, 0, work.ReceivedBytes))
            : await RunAsync(order, work, Release, progress, cancellation);

        UpdateMade Release(UpdateMade report, Stream file) =>
            save(releases.Release(protocol, summed, ColumnSums.Read(file, protocol, "The worker's file")), report);
    }

    /// <param name="store">Stores the update; returns null if it is invalid.</param>
    private static async Task<UpdateMade> RunAsync(RoundOrder order, IOrderWork work, Func<UpdateMade, Stream, UpdateMade?> store,
        Action<JobProgress> progress, CancellationToken cancellation)
    {
        var (report, file) = await work.TrainAsync(order, progress, cancellation);
        using (file)
        {
            return report is not null && file?.Length == report.Bytes && WorkerResultValidator.IsValid(order, report, work.ReceivedBytes)
                && store(report, file) is { } stored ? stored : throw work.Reject();
        }
    }

    /// <summary>Copies an update and hashes it in the same pass, so that the worker cannot change what was checked.</summary>
    private UpdateMade? Import(RunId run, StudyProtocol protocol, UpdateMade report, Stream file)
    {
        if (UpdateLayout.GetFormatError(file, protocol, run.Strategy) is not null)
            return null;
        try
        {
            updates.Save(run, report.Update, Copy);
            return report;
        }
        catch (Exception fault) when (fault is InvalidDataException or EndOfStreamException)
        {
            return null;
        }

        void Copy(Stream target)
        {
            using var hashed = new HashingStream(target);
            var buffer = new byte[Math.Min(BufferBytes, report.Bytes)];
            file.Position = 0;
            while (Math.Min(buffer.Length, report.Bytes - hashed.Length) is > 0 and var count)
            {
                file.ReadExactly(buffer, 0, (int)count);
                hashed.Write(buffer, 0, (int)count);
            }

            if (hashed.Sha256 != report.Update)
                throw new InvalidDataException();
        }
    }

    private UpdateMade Save(RunId run, ColumnSums sums, UpdateMade report)
    {
        using var content = new MemoryStream();
        sums.Write(content);
        report = report with { Update = Convert.ToHexStringLower(SHA256.HashData(content.ToArray())), Bytes = content.Length };
        updates.Save(run, report.Update, content.WriteTo);
        return report;
    }
}
