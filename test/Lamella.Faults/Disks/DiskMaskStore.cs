namespace Lamella.Faults;

/// <summary>A site's mask records on a simulated disk.</summary>
internal sealed class DiskMaskStore(SimulatedDisk disk, PlantedBug bug) : IMaskStore
{
    public MaskRecord? Read(string study, int attempt) =>
        disk.Masks.GetValueOrDefault(study) is { } record && record.Attempt == attempt ? record : null;

    public void Save(string study, MaskRecord record) =>
        disk.WriteDurably(() => disk.Masks[study] = bug.ForgetsData ? record with { Data = null } : record);

    public void KeepOnly(IReadOnlyCollection<string> studies)
    {
        foreach (var ended in disk.Masks.Keys.Except(studies).ToList())
            disk.WriteDurably(() => disk.Masks.Remove(ended));
    }
}
