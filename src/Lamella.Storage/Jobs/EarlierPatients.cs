namespace Lamella.Storage;

/// <summary>Names a hospital's patients in the study that is being updated, whether they trained or tested its models.</summary>
/// <param name="Recorded">Null if the hospital has deleted or lost that study's records. Nobody then counts as new.</param>
internal sealed record EarlierPatients(TrainedPatients? Recorded)
{
    public const string Unknown = "This hospital no longer has the earlier study's records, so none of its patients counts as new.";

    public bool Contains(string patient) => Recorded?.Contains(patient) ?? true;
}
