namespace Lamella.Protocols;

/// <summary>Finds the column that states the slides' stains, and chooses the stain of a draft.</summary>
/// <remarks>
/// If no slide is stated to have haematoxylin and eosin, and most patients have only other stains, the draft takes their one stain.
/// It takes any stain if there are several, if they have no name, or if a criterion selects by the stain.
/// </remarks>
internal static class DraftStain
{
    public static DraftColumn? FindColumn(DraftTable table) =>
        CommonColumns.Find(table, Stains.Column)
        ?? table.Columns.FirstOrDefault(column => StainColumns.HoldsStains(column.Name, [.. column.Cells.Distinct()], column.Cells.Length));

    /// <summary>Chooses H&amp;E, unless no slide is stated to have it and most have another stain.</summary>
    /// <param name="patients">For each patient, the stain of each slide that the criteria select; empty if unknown.</param>
    public static string Choose(List<List<string>> patients)
    {
        var stated = patients.SelectMany(stains => stains).Where(stain => stain.Length > 0).Distinct().DistinctBy(Stains.KeyOf).ToList();
        if (stated.Count == 0 || stated.Exists(Stains.IsRoutine))
            return Stains.Routine;

        // Some tables name only the special stains. Nearly every patient then also has a slide without one.
        if (2 * patients.Count(stains => stains.Contains("")) > patients.Count)
            return Stains.Routine;
        stated.Remove(Stains.Unnamed);
        return stated is [var only] ? only : Stains.Any;
    }
}
