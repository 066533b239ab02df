namespace Lamella.Faults;

/// <summary>A backup of a site's disk.</summary>
internal sealed class DiskImage(SimulatedDisk disk)
{
    private readonly List<LedgerEntry> entries = disk.Entries[..disk.Committed];
    private readonly IReadOnlyList<SignedStatement> outbox = disk.Outbox;
    private readonly KeyValuePair<string, byte[]>[] blobs = [.. disk.Blobs];
    private readonly KeyValuePair<string, object>[] records = [.. disk.Records];
    private readonly KeyValuePair<string, MaskRecord>[] masks = [.. disk.Masks];

    /// <summary>Puts the backup in place of all that is on the disk. Restored mask records count as lost.</summary>
    public void Restore(PlantedBug bug)
    {
        disk.Entries.Clear();
        disk.Entries.AddRange(entries);
        (disk.Committed, disk.Outbox, disk.UnfinishedOutbox) = (entries.Count, outbox, null);
        Replace(disk.Blobs, blobs);
        Replace(disk.Records, records);
        Replace(disk.Masks, bug.TrustsRestoredMasks ? masks : []);
    }

    private static void Replace<T>(IDictionary<string, T> target, KeyValuePair<string, T>[] saved)
    {
        target.Clear();
        Array.ForEach(saved, target.Add);
    }
}
