namespace Lamella.Transport;

/// <summary>Starts transfers at an offset.</summary>
internal static class SiteFilesExtensions
{
    /// <summary>Opens a blob for a site, at an offset.</summary>
    public static async Task<Stream> OpenAtAsync(this ISiteFiles files, SiteId site, string sha256, long offset)
    {
        var file = await files.OpenAsync(site, sha256);
        if (offset < 0 || offset > file.Length)
        {
            await file.DisposeAsync();
            throw WireMapping.Malformed("the offset is outside the file");
        }

        file.Position = offset;
        return file;
    }

    /// <summary>Resumes a site's upload, which must continue where it stopped.</summary>
    public static async Task<IUpdateUpload> ReceiveAtAsync(this ISiteFiles files, SiteId site, string sha256, long offset, long length)
    {
        var upload = await files.ReceiveAsync(site, sha256, length);
        if (offset == upload.Length)
            return upload;
        await using (upload)
            throw WireMapping.Malformed($"the upload must continue at byte {upload.Length}, not {offset}");
    }

    /// <summary>Stores a file that came with a statement.</summary>
    public static async Task StoreAsync(this ISiteFiles files, SiteId site, ReadOnlyMemory<byte> content)
    {
        var sha256 = Convert.ToHexStringLower(SHA256.HashData(content.Span));
        if (await files.FindAsync(site, sha256) is (_, true))
            return;
        await using var upload = await files.ReceiveAtAsync(site, sha256, 0, content.Length);
        await upload.WriteAsync(content);
        await upload.CompleteAsync();
    }
}
