namespace Lamella.Storage;

/// <summary>
/// Stores files by the SHA-256 of their content, lower-case hex. Named blobs are always complete, and reading checks them. Every method
/// rejects invalid names (<see cref="BlobName"/>). Every implementation passes the same conformance suite.
/// </summary>
internal interface IBlobStore
{
    /// <summary>Starts a blob, which gets its name by <see cref="BlobWriter.Commit"/>.</summary>
    BlobWriter Create();

    bool Contains(string sha256);

    /// <summary>Opens a blob after checking its hash; seekable.</summary>
    /// <exception cref="LamellaException">The blob is missing or damaged.</exception>
    Stream OpenRead(string sha256);

    /// <summary>
    /// Opens a blob for partial reads, unchecked: callers use <see cref="BlobSlices.Verify"/> before they rely on the result.
    /// </summary>
    /// <exception cref="LamellaException">The blob is missing.</exception>
    BlobSlices OpenSlices(string sha256);

    /// <summary>Gets the names of all blobs, in any order.</summary>
    IReadOnlyList<string> List();

    /// <summary>Deletes a blob if it exists.</summary>
    void Delete(string sha256);
}
