namespace Lamella.Site;

/// <summary>Keeps other hospitals' own models decrypted for as long as the job that tests them runs.</summary>
internal sealed class ReceivedModels(JobFolder job) : IDisposable
{
    public string FullName { get; } = Path.Combine(job.FullName, JobFolder.Updates, JobFolder.ReceivedModels);

    /// <summary>Decrypts an order's models into one file.</summary>
    /// <param name="secret">The site's secret for the study.</param>
    /// <exception cref="LamellaException">A model is not encrypted for this site's key.</exception>
    public JobInput Decrypt(ScoreOrder order, RoundFiles files, byte[] secret)
    {
        byte[] models = [.. order.Received.SelectMany(sent => Decrypt(sent, files, secret))];
        DurableFile.Replace(FullName, stream => stream.Write(models));
        return new JobInput(JobFolder.ReceivedModels, Convert.ToHexStringLower(SHA256.HashData(models)));
    }

    public void Dispose()
    {
        foreach (var path in new[] { FullName, job.GetInputFile(JobFolder.ReceivedModels) }.Where(File.Exists))
            DurableFile.Delete(path);
    }

    private static byte[] Decrypt(OwnModelSent sent, RoundFiles files, byte[] secret) =>
        OwnModelCipher.Decrypt(File.ReadAllBytes(files.Unread[sent.File]), sent.Recipients, secret)
        ?? throw new LamellaException(ErrorCodes.BlobCorrupt, $"The own model of {sent.Site} cannot be decrypted here.",
            "If this site's folder was lost, restore it from a backup. The study's other results do not depend on this test.");
}
