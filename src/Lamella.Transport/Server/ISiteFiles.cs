namespace Lamella.Transport;

/// <summary>Provides the coordinator's files to its sites. Thread-safe.</summary>
internal interface ISiteFiles
{
    /// <summary>Opens a blob that the site may read: models, controls and totals of its rounds. The stream is seekable.</summary>
    /// <exception cref="LamellaException">The blob is missing, or the site may not read it.</exception>
    Task<Stream> OpenAsync(SiteId site, string sha256);

    /// <summary>Counts bytes sent to sites.</summary>
    void RecordSent(int bytes);

    /// <summary>Gets how much of a site's update has arrived, and whether it is complete.</summary>
    Task<(long Length, bool Whole)> FindAsync(SiteId site, string sha256);

    /// <summary>Resumes the upload of a site's update. Only one at a time for each site and blob.</summary>
    /// <param name="sha256">The blob.</param>
    /// <param name="length">Its total length.</param>
    Task<IUpdateUpload> ReceiveAsync(SiteId site, string sha256, long length);
}
