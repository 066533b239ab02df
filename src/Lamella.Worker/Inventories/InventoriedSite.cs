namespace Lamella.Worker;

/// <summary>One hospital's cohort, with the place of each of its rows and files.</summary>
internal sealed class InventoriedSite
{
    /// <param name="cohort">A cohort that was read from its tables, and not from a roster.</param>
    /// <param name="listed">The files from which the map's store is extracted; null to take them from its catalogue.</param>
    public InventoriedSite(StudyProtocol protocol, SiteSource source, Cohort cohort, ImmutableArray<FoundFile>? listed)
    {
        Source = source;
        Cohort = cohort;
        Places = new CohortInventory(protocol, source.Map, cohort);
        if (cohort.Listed is { } slides)
            Files = FoundFile.CompleteParts([.. Places.Judge(listed ?? slides.ListFiles())]);
    }

    public SiteSource Source { get; }

    public Cohort Cohort { get; }

    public CohortInventory Places { get; }

    public JoinedTables Tables => Cohort.Tables!;

    public ImmutableArray<FoundFile> Files { get; } = [];

    /// <summary>Gets what the matching of its bags could not decide.</summary>
    public IEnumerable<InventoryDoubt> Doubts => Cohort.Listed?.ListDoubts() ?? [];

    public string BagFolder => Path.GetFullPath(Path.Combine(Source.Folder, Source.Map.Bags));

    /// <inheritdoc cref="Inventory.SlideColumn"/>
    public string? SlideColumn => Tables.IsStore ? null : Source.Map.Slides?.Slide ?? "";

    public string FindPath(DelimitedTable table) => Path.GetFullPath(Path.Combine(Source.Folder, table.Map.File));

    /// <summary>Lists the columns of its tables, without those of the ids.</summary>
    public IEnumerable<string> ListColumns() => Places.Tables
        .SelectMany(table => table.Columns.Where(name => !name.Equals(table.Map.Patient, StringComparison.OrdinalIgnoreCase)))
        .Distinct();

    /// <summary>Reads a patient's first value in a column; empty if she has none.</summary>
    public string ReadCell(string patient, string column)
    {
        if (Places.Tables.FirstOrDefault(own => own.Has(column)) is not { } table)
            return "";
        return Tables.RowsOf(table, patient).Select(row => table.Cell(row, column)).FirstOrDefault(cell => cell.Length > 0, "");
    }
}
