namespace Lamella.Bench;

/// <summary>A file in a cohort's folder.</summary>
/// <param name="Path">Its path from that folder, with slashes.</param>
/// <param name="Owner">Null for a file that is nobody's slide, such as a thumbnail.</param>
internal sealed record SavedFile(string Path, TruePatient? Owner);

/// <summary>A row of a cohort's table.</summary>
/// <param name="Owner">Null for a row that is nobody's, such as a title.</param>
internal sealed record SavedRow(List<string> Cells, TruePatient? Owner = null)
{
    /// <summary>Gets whether its one cell is written without quotes and separators.</summary>
    public bool IsBare { get; init; }

    /// <summary>Gets whether it describes a slide that the clean cohort lacks, so that a study can do without it.</summary>
    public bool IsSpare { get; init; }

    /// <summary>Gets or sets the line on which the row begins, counted from 1.</summary>
    public int Line { get; set; }
}

/// <summary>A cohort on the disk, with the truth about each of its rows and files.</summary>
internal sealed record SavedCohort
{
    public required UntidyPlan Plan { get; init; }

    public required IReadOnlyList<TruePatient> Patients { get; init; }

    /// <summary>Gets the folder of the slides or features.</summary>
    public required string Folder { get; init; }

    public required string Table { get; init; }

    public required UntidyHeader Header { get; init; }

    public required IReadOnlyList<SavedRow> Rows { get; init; }

    public required IReadOnlyList<SavedFile> Files { get; init; }

    /// <summary>Gets the spellings of the positive class, in the table and in the model's study.</summary>
    public required IReadOnlyList<string> PositiveWords { get; init; }

    /// <summary>Makes up the cohort of a plan, and saves it in the plan's ways.</summary>
    public static SavedCohort Write(UntidyPlan plan, string folder) => Write(plan, new TruePatients(plan).Make(), folder);

    /// <summary>Saves patients as the twin of this cohort: as features, and in a plain table.</summary>
    public SavedCohort WriteClean(IEnumerable<TruePatient> patients, string folder) => Write(Plan.ToClean(), [.. patients], folder);

    private static SavedCohort Write(UntidyPlan plan, List<TruePatient> patients, string folder)
    {
        var slides = Path.Combine(folder, "slides");
        var files = new UntidyFolder(plan, slides).Write(patients);

        var header = new UntidyHeader(plan);
        var cells = new UntidyCells(plan);
        var rows = new UntidyRows(plan, header, cells).Arrange(patients);
        return new SavedCohort
        {
            Plan = plan,
            Patients = patients,
            Folder = slides,
            Table = new UntidyTableFile(plan, header).Write(rows, folder),
            Header = header,
            Rows = rows,
            Files = files,
            PositiveWords = [.. cells.Words.Positive, .. OutcomeWords.Choose(plan.Study ?? plan).Positive],
        };
    }
}
