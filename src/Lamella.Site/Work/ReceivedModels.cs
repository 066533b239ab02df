namespace Lamella.Site;

/// <summary>Decrypts other hospitals' own models for the job that tests them. Afterwards it deletes them, also as they came.</summary>
internal sealed class ReceivedModels(JobFolder job, ScoreOrder order, RoundFiles files) : IDisposable
{
    public string FullName { get; } = Path.Combine(job.FullName, JobFolder.Updates, JobFolder.ReceivedModels);

    /// <summary>Decrypts an order's models into one file.</summary>
    /// <param name="secret">The site's secret for the study.</param>
    /// <exception cref="LamellaException">A model is not encrypted for this site's key.</exception>
    public JobInput Decrypt(byte[] secret)
    {
        byte[] models = [.. order.Received.SelectMany(sent => Decrypt(sent, secret))];
        DurableFile.Replace(FullName, stream => stream.Write(models));
        return new JobInput(JobFolder.ReceivedModels, Convert.ToHexStringLower(SHA256.HashData(models)));
    }

    public void Dispose()
    {
        string[] paths = [FullName, job.GetInputFile(JobFolder.ReceivedModels), .. order.Received.Select(sent => files.Unread[sent.File])];
        foreach (var path in paths.Where(File.Exists))
            DurableFile.Delete(path);
    }

    private byte[] Decrypt(OwnModelSent sent, byte[] secret) =>
        OwnModelCipher.Decrypt(File.ReadAllBytes(files.Unread[sent.File]), sent.Recipients, secret)
        ?? throw new LamellaException(ErrorCodes.BlobCorrupt, $"The own model of {sent.Site} cannot be decrypted here.",
            "If this site's folder was lost, restore it from a backup. The study's other results do not depend on this test.");
}
