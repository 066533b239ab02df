namespace Lamella.Pathology;

/// <summary>The table that links slides to patients.</summary>
/// <param name="SlideColumn">The column with the slide; null if ids were matched with file names.</param>
internal sealed record SlideOwners(int Patients, string PatientColumn, string? SlideColumn)
{
    /// <summary>Describes a table; null without one.</summary>
    public static SlideOwners? Of(SlidePatients? table) =>
        table is null ? null : new SlideOwners(table.Patients.Count, table.PatientColumn, table.SlideColumn);
}
