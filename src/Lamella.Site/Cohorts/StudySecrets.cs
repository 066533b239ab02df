namespace Lamella.Site;

/// <summary>
/// Stores the site's secret for each study, <c>PROTOCOLHASH.secret</c>. Splits, batches and dropout depend on it, so that nobody else can
/// compute which patient was in which set. It is created when the site first reviews the study, and never sent. Studies that started
/// before secrets existed continue without one.
/// </summary>
internal sealed class StudySecrets(SiteFolder folder)
{
    /// <summary>Reviews and orders arrive on different threads.</summary>
    private static readonly Lock Making = new();

    /// <summary>Gets or creates the secret of a study; null when the study started without one.</summary>
    public byte[]? Of(string protocolSha256)
    {
        var file = FileOf(folder.Studies, protocolSha256);
        lock (Making)
        {
            if (!File.Exists(file))
            {
                if (new UpdateOrigins(folder).DrawnOf(protocolSha256).Count > 0)
                    return null;
                DurableFile.Replace(file, stream => stream.Write(RandomNumberGenerator.GetBytes(DrawSource.SecretBytes)));
            }

            return File.ReadAllBytes(file);
        }
    }

    /// <inheritdoc cref="Of(string)"/>
    /// <exception cref="LamellaException">A study with a guarantee has lost its secret. Its noise would then be public.</exception>
    internal byte[]? Of(StudyState study)
    {
        var secret = Of(study.Study);
        if (secret is null && study.Plan.Tariff is not null)
            throw new LamellaException(ErrorCodes.FileMissing,
                $"The secret from which study {study.Protocol.Study} draws its noise is missing.",
                $"Restore '{FileOf(folder.Studies, study.Study)}' from a backup, or revoke the study's approval.");
        return secret;
    }

    /// <summary>Gets the path of a study's secret.</summary>
    /// <param name="studies">The folder of the site's files about studies.</param>
    public static string FileOf(string studies, string protocolSha256) => Path.Combine(studies, protocolSha256 + ".secret");
}
