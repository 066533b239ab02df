namespace Lamella.Bench;

/// <summary>What a pipeline needs of a site whose plain update is a blob already, and whose mask key follows from its name.</summary>
/// <param name="plain">The report of the plain update.</param>
internal sealed class StoredUpdateSite(SiteId site, FileBlobStore blobs, UpdateMade plain) : IOrderWork, IUpdateStore, IMaskStore
{
    private MaskRecord current = new(1, MaskedFiles.SecretOf(site));

    public long ReceivedBytes => plain.BytesReceived;

    public Task<string> DescribeDataAsync(CancellationToken cancellation) => Task.FromResult("");

    public Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress,
        CancellationToken cancellation) => Task.FromResult<(UpdateMade?, Stream?)>((plain, blobs.OpenUnchecked(plain.Update)));

    public string Save(RunId run, Action<Stream> write)
    {
        using var writer = blobs.Create();
        write(writer);
        return writer.Commit();
    }

    public MaskRecord Read(string study, int attempt) => current;

    public void Save(string study, MaskRecord record) => current = record;

    public void KeepOnly(IReadOnlyCollection<string> studies) => throw new NotSupportedException();

    public Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation) => throw new NotSupportedException();

    public Stream OpenPrevious(string sha256) => throw new NotSupportedException();

    public Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation) =>
        throw new NotSupportedException();
}
