using System.Collections.Concurrent;

namespace Lamella.Storage;

/// <summary>
/// Remembers the blobs of a store, and which of their files this process has hashed. A file with another inode, length or change time is
/// hashed again. Thread-safe.
/// </summary>
internal sealed class KnownBlobs
{
    /// <summary>Smaller files are always hashed: it costs little, and they may change within one tick of a file system's clock.</summary>
    private const int MinBytes = 1 << 20;

    private readonly ConcurrentDictionary<string, FileStatus?> blobs = new(StringComparer.Ordinal);

    public IReadOnlyList<string> List() => [.. blobs.Keys];

    /// <summary>Adds a blob that was found on the disk.</summary>
    public void AddUnchecked(string sha256) => blobs.TryAdd(sha256, null);

    /// <summary>Adds a blob whose file matched its hash when it had this status.</summary>
    public void AddChecked(string sha256, FileStatus? status) => blobs[sha256] = status;

    public bool IsChecked(string sha256, FileStatus? status) => status?.Length >= MinBytes && blobs.GetValueOrDefault(sha256) == status;

    public void Remove(string sha256) => blobs.TryRemove(sha256, out _);
}
