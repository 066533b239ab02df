namespace Lamella.Site;

/// <summary>
/// The one way from an order to what a site may sign, for hospitals and simulations alike: the work is done, its result is checked, numbers
/// about patients are registered as released, and the update is masked and stored.
/// </summary>
internal sealed class UpdatePipeline(ReleaseRegister releases, IUpdateStore updates, SiteMasks masks)
{
    /// <summary>Gets the site's mask keys.</summary>
    public SiteMasks Masks => masks;

    /// <summary>Gets the hospital's privacy budget; null if none is kept.</summary>
    public PrivacyBudget? Budget { get; init; }

    /// <summary>Gets the key under which the budget and the register name patients.</summary>
    internal byte[] NameKey => releases.NameKey;

    internal StepChecker Steps { get; init; } = new();

    /// <summary>Gets the function that finds a run's strategy in a simulation. A ledger lacks the code of a program's own one.</summary>
    internal Func<RunId, IFederatedStrategy>? FindStrategy { get; init; }

    /// <summary>Executes a round's order; a repeated order gives the same bytes.</summary>
    /// <exception cref="LamellaException">The work failed, or its sums may not be released.</exception>
    public async Task<UpdateMade> TrainAsync(RoundOrder order, StudyState study, IOrderWork work, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var masker = await BeginMaskedAsync(order, study, work, cancellation);
        var made = order.Kind == RoundKind.Preparation
            ? await SumAsync(order, study.Protocol.ForModel(order.Run.Strategy), work, masker, progress, cancellation)
            : await RunAsync(order, work, masker.Import, progress, cancellation);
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
        if (scores.IsDefault || !WorkerResultValidator.IsValid(study.Protocol, scores, order.ModelSha256))
            throw work.Reject();
        await work.AcceptAsync(scores.Select(s => s.Model), cancellation);
        if (order.ExposesOthers)
            scores = [.. scores.Select(score => score with { Withheld = ExactRules.OwnFiguresWithheld, Metrics = [] })];
        releases.Record(order.Run, scores);
        return scores;
    }

    /// <summary>Encrypts the site's own model for an order's recipients. The plain one never gets into the store of what leaves.</summary>
    /// <returns>The hash of the stored file.</returns>
    /// <exception cref="LamellaException">The work failed.</exception>
    public async Task<string> EncryptOwnModelAsync(ScoreOrder order, StudyState study, IOrderWork work, CancellationToken cancellation)
    {
        await using var file = await work.OpenOwnModelAsync(order, cancellation);
        var model = new byte[OwnModel.GetLength(study.Plan[order.Run.Strategy])];
        if (file?.Length != model.Length)
            throw work.Reject();

        await file.ReadExactlyAsync(model, cancellation);
        var encrypted = OwnModelCipher.Encrypt(model, order.Recipients, RandomNumberGenerator.GetBytes(OwnModelCipher.RandomBytes));
        var sha256 = updates.Save(order.Run, target => target.Write(encrypted));
        await work.AcceptAsync([sha256], cancellation);
        return sha256;
    }

    /// <summary>Tests the own models that the site has received.</summary>
    /// <exception cref="LamellaException">The work failed.</exception>
    public static async Task<ImmutableArray<RivalFigure>> TestRivalsAsync(ScoreOrder order, StudyState study, IOrderWork work,
        CancellationToken cancellation)
    {
        var figures = await work.TestRivalsAsync(order, cancellation);
        if (figures is null || figures.Contains(null) || !OwnModelRules.AreValid(study.Protocol.Task, [.. figures], order.Received))
            throw work.Reject();

        await work.AcceptAsync([order.ModelSha256], cancellation);
        return [.. figures];
    }

    /// <summary>Checks that the attempt holds and that the order follows from the last sum, and books a step with noise.</summary>
    private async Task<UpdateMasker> BeginMaskedAsync(RoundOrder order, StudyState study, IOrderWork work, CancellationToken cancellation)
    {
        var strategy = FindStrategy?.Invoke(order.Run) ?? study.Plan[order.Run.Strategy].Strategy;
        var masker = new UpdateMasker(masks, write => updates.Save(order.Run, write), order, study, strategy,
            await work.DescribeDataAsync(cancellation));
        Steps.Require(order, study.Protocol, work.OpenPrevious);
        if (study.Plan.HasGuarantee(masks.Site) && Budget is not null)
            await Budget.BookAsync(study, order, () => work.DescribeSumsAsync(releases.NameKey, cancellation));
        return masker;
    }

    /// <summary>Gets the registered sums: they are made only once for the same patients, even after exclusions.</summary>
    private async Task<UpdateMade> SumAsync(RoundOrder order, StudyProtocol protocol, IOrderWork work,
        UpdateMasker masker, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var summed = await work.DescribeSumsAsync(releases.NameKey, cancellation);
        return releases.Find(protocol, summed) is { } released
            ? masker.Save(released, new UpdateMade("", 0, summed.Trained, 0, 0, null, null, 0, work.ReceivedBytes))
            : await RunAsync(order, work, Release, progress, cancellation);

        UpdateMade Release(UpdateMade report, Stream file) =>
            masker.Save(releases.Release(protocol, summed, ColumnSums.Read(file, protocol, "The worker's file")), report);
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
}
