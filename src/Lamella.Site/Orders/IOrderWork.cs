namespace Lamella.Site;

/// <summary>
/// The work of one order, with its files, at the place where the patients are: a confined worker, or a simulation's thread. The <see
/// cref="UpdatePipeline"/> checks whatever it returns.
/// </summary>
internal interface IOrderWork
{
    /// <summary>Gets the bytes of the order's files.</summary>
    long ReceivedBytes { get; }

    /// <summary>Gets whose numbers a preparation round sums.</summary>
    /// <param name="nameKey">The key of their pseudonyms.</param>
    Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation);

    /// <summary>Gets a hash of the site's data, which changes when a patient withdraws consent.</summary>
    Task<string> DescribeDataAsync(CancellationToken cancellation);

    /// <summary>Opens a file of the round before, whose step a masked regression repeats.</summary>
    Stream OpenPrevious(string sha256);

    /// <summary>Trains, or sums in a preparation round; a repeated order creates the same bytes.</summary>
    /// <returns>The report, and the update, which the caller disposes; null for what is missing.</returns>
    Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress, CancellationToken cancellation);

    /// <summary>Tests the run's models on the site's test patients.</summary>
    Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation);

    /// <summary>Opens the site's <see cref="OwnModel"/>, which the caller disposes; null if it is missing.</summary>
    Task<Stream?> OpenOwnModelAsync(ScoreOrder order, CancellationToken cancellation) => throw new NotSupportedException();

    /// <summary>Tests the own models that an order names; null if the result is invalid. A simulation tests them itself.</summary>
    Task<RivalFigure[]?> TestRivalsAsync(ScoreOrder order, CancellationToken cancellation) => throw new NotSupportedException();

    /// <summary>Records that results were valid, before they can leave.</summary>
    /// <param name="hashes">The update, or the scored models.</param>
    Task AcceptAsync(IEnumerable<string> hashes, CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Records that a result was invalid, and gets the order's error.</summary>
    LamellaException Reject() => new(ErrorCodes.ProgramFault, "The work returned an invalid result.", "Please report it.");
}
