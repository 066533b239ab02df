namespace Lamella.Pathology;

/// <summary>
/// Links slides to patients with the hospital's clinical table: by a column of slides or, without one, by a patient's id in a DICOM slide
/// or in the slide's file name. Ids with fewer than three characters, and numbers with fewer than five digits, must be the whole name. If
/// two ids match, the slide gets no patient.
/// </summary>
public sealed class SlidePatients
{
    private static readonly string[] SlideColumns = ["slide", "slide_id", "slideid", "file", "filename", "file_name", "image", "wsi",
        "accession", "accession_number", "container", "container_id"];
    private static readonly string[] ArchiveColumns =
        [.. SlideColumns, "accessionnumber", "accession number", "studyinstanceuid", "study_uid"];
    private static readonly string[] SeriesColumns = ["seriesinstanceuid", "series_uid", "containeridentifier", "barcode"];

    private const string IdOption = "--id", SlideOption = "--slide-column";
    private const int MinIdLength = 3, MinNumberLength = 5;
    private readonly Dictionary<string, string> bySlide = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> spellings = new(StringComparer.OrdinalIgnoreCase);
    private readonly DelimitedTable table;
    private readonly string[] patients;
    private readonly SlidePaths paths;

    private SlidePatients(DelimitedTable table, string patientColumn, string? slideColumn)
    {
        (this.table, PatientColumn, SlideColumn) = (table, patientColumn, slideColumn);
        patients = [.. table.Rows.Select(row => table.Cell(row, patientColumn)).Where(id => id.Length > 0).Distinct()];
        foreach (var row in slideColumn is null ? [] : table.Rows)
        {
            string slide = table.Cell(row, slideColumn!).Replace('\\', '/'), id = table.Cell(row, patientColumn);
            spellings.TryAdd(slide, table.Cell(row, slideColumn!));
            if (slide.Length > 0 && id.Length > 0 && !bySlide.TryAdd(slide, id) && bySlide[slide] != id)
                throw new LamellaException(ErrorCodes.SlideTableInvalid, $"'{table.Map.File}' line {row.Line}: this slide is also listed "
                    + "for another patient.", SlideOwnerTable.OnePatientRemedy);
        }

        paths = new SlidePaths(bySlide);
    }

    /// <summary>Gets the distinct patients in the table.</summary>
    public IReadOnlyList<string> Patients => patients;

    public string PatientColumn { get; }

    /// <summary>Gets the column with the slides; null if ids are matched with file names.</summary>
    public string? SlideColumn { get; }

    /// <summary>Gets the distinct values in the column of slides.</summary>
    internal IEnumerable<string> Identifiers => bySlide.Keys;

    /// <summary>Reads the table.</summary>
    /// <param name="path">The table.</param>
    /// <param name="patientColumn">Column with the patient's id; null to detect it by its name.</param>
    /// <param name="slideColumn">Column with the slide's file; null to detect it by its name.</param>
    /// <exception cref="LamellaException">The table is missing or unreadable, a column is missing, or a slide has two patients.</exception>
    public static SlidePatients Read(string path, string? patientColumn = null, string? slideColumn = null) =>
        Read(new TableMap(path, patientColumn ?? ""), slideColumn);

    /// <param name="slideColumn">Column with the slide's file; null to detect it by its name, and empty for none.</param>
    internal static SlidePatients Read(TableMap source, string? slideColumn)
    {
        var path = source.File;
        var patientColumn = source.Patient.Length > 0 ? source.Patient : null;
        var table = DelimitedTable.Read(Path.GetDirectoryName(Path.GetFullPath(path))!, source with { File = Path.GetFileName(path) });
        foreach (var named in new[] { patientColumn, slideColumn }.OfType<string>().Where(named => named != "" && !table.Has(named)))
            throw new LamellaException(ErrorCodes.ColumnUnknown, $"'{Path.GetFileName(path)}' "
                + $"has no column '{named}'.", $"Use one of: {string.Join(", ", table.Columns)}.");
        var slides = slideColumn ?? Usual(table, SlideColumns);
        var patient = patientColumn ?? table.Columns.FirstOrDefault(PatientColumnName.IsUsual) ?? throw new LamellaException(
            ErrorCodes.ColumnUnknown, $"'{Path.GetFileName(path)}' has no column with a usual "
                + "name for the patient's id.", AskForColumn("the column (--patient-column)", FieldLabels.PatientColumn, table));
        return new SlidePatients(table, patient, slides is "" ? null : slides);
    }

    /// <summary>Lists the ways in which a table may name slides, the most likely first.</summary>
    /// <param name="slideColumn">The only column to try; null for all.</param>
    /// <exception cref="LamellaException">The table is invalid, or its named or usual column gives a slide two patients.</exception>
    internal static List<SlidePatients> ListWays(TableMap source, string? slideColumn)
    {
        var byIds = Read(source, slideColumn: "");
        if (slideColumn is not null)
            return byIds.table.Has(slideColumn) ? [Read(source, slideColumn)] : [];

        // A column that only counts the rows would fit slides that are numbered, but in another order.
        var byColumns = byIds.ListByColumns()
            .Where(way => way.SlideColumn != way.PatientColumn && 2 * way.Identifiers.Count(IsDistinctive) > way.bySlide.Count);
        var usual = Read(source, slideColumn: null);
        return usual.SlideColumn is null ? [.. byColumns, byIds] : [usual, .. byColumns, byIds];
    }

    /// <summary>Finds the patient of a slide; null if the table lists none or two match.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <param name="ids">Numbers of patient, case and glass that a DICOM slide has.</param>
    public string? Of(string file, IReadOnlyList<string> ids) => Match(file, file, ids)?.Patient;

    /// <summary>Finds the patient of a slide, and by what; null if the table lists none or two match.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <param name="fullName">Its full path.</param>
    /// <param name="ids">Numbers of patient, case and glass that a DICOM slide has.</param>
    internal SlideMatch? Match(string file, string fullName, IReadOnlyList<string> ids)
    {
        file = file.Replace('\\', '/');
        if (ids.FirstOrDefault(bySlide.ContainsKey) is { } identifier)
            return MatchIdentifier(identifier, ids);
        if (SlideColumn is not null)
            return paths.Find(file, fullName) is { } listed ? Confirm(listed with { Cell = spellings[listed.Name!] }, ids) : null;
        if (patients.Where(ids.Contains).ToArray() is [var known, .. var others])
            return others.Length == 0 ? new SlideMatch(known, Name: null, Depth: 0) : null;
        // Short numbers such as "1" or "14" also occur in dates and block numbers.
        var stem = SlidePaths.StemOf(file);
        var fitting = patients.Where(id => id == stem || (IsDistinctive(id) && IsPartOf(stem, id))).ToArray();
        // If one id contains another, the longest applies: P1-2, not P1.
        var longest = fitting.Where(id => !fitting.Any(other => other.Length > id.Length && other.Contains(id))).ToArray();
        return longest is [var only] ? new SlideMatch(only, stem, Depth: 0) : null;
    }

    /// <summary>Creates the error for a table that lists none of the slides, with the column that lists most of them.</summary>
    /// <param name="slides">Some of the slides, with the numbers that a DICOM slide has.</param>
    public LamellaException CreateMismatchException(IReadOnlyList<(string File, IReadOnlyList<string> Ids)> slides)
    {
        var best = FindLinks()
            .Select(link => (link.Option, link.Column, Slides: slides.Count(slide => link.Table.Of(slide.File, slide.Ids) is not null)))
            .MaxBy(link => link.Slides);
        var from = SlideColumn is null ? $"ids of column '{PatientColumn}' in file names" : $"column '{SlideColumn}'";
        var fault = $"'{table.Map.File}' lists none of the slides, by {from}. Nothing was changed.";
        var step = best.Slides > 0 ? Suggest(best.Option, best.Column, best.Slides, slides.Count) : AskForLink();
        return new LamellaException(ErrorCodes.SlideTableInvalid, fault, step);
    }

    /// <summary>Reads a table whose column of slides has the identifiers for an archive.</summary>
    /// <exception cref="LamellaException">As for <see cref="Read(string, string?, string?)"/>; or that column is unclear.</exception>
    internal static SlidePatients ReadIdentifiers(string path, string? patientColumn, string? slideColumn)
    {
        var read = Read(path, patientColumn, slideColumn);
        var usual = read.table.Columns.Where(column => ArchiveColumns.Contains(column, StringComparer.OrdinalIgnoreCase)).ToList();
        if (usual.Count == 0)
            slideColumn ??= Usual(read.table, SeriesColumns);
        var listed = new SlidePatients(read.table, read.PatientColumn, slideColumn ?? (usual is [var only] ? only : null));
        return listed.bySlide.Count > 0 ? listed : throw new LamellaException(ErrorCodes.SlideTableInvalid,
            listed.SlideColumn is { } empty ? $"Column '{empty}' of '{Path.GetFileName(path)}' is empty."
                : $"It is unclear which column of '{Path.GetFileName(path)}' has the archive's identifiers.",
            AskForColumn($"the column of slides ({SlideOption})", FieldLabels.SlideColumn, read.table));
    }

    /// <summary>Finds the patient of a slide that was fetched by one of <see cref="Identifiers"/>; null if it is not one.</summary>
    /// <param name="ids">Numbers of patient, case and glass that a DICOM slide has.</param>
    internal SlideMatch? MatchIdentifier(string identifier, IReadOnlyList<string> ids) =>
        bySlide.TryGetValue(identifier, out var patient)
            ? Confirm(new SlideMatch(patient, Name: null, Depth: 0) { Cell = spellings[identifier] }, ids) : null;

    /// <summary>Drops the match of a slide that itself names another patient of the table. Short numbers agree by accident.</summary>
    private SlideMatch? Confirm(SlideMatch listed, IReadOnlyList<string> ids) =>
        ids.Count > 0 && patients.Any(id => id != listed.Patient && ids.Contains(id) && IsDistinctive(id)) ? null : listed;

    /// <summary>Lists the other ways to link slides with this table, and the option for each.</summary>
    private IEnumerable<(string Option, string Column, SlidePatients Table)> FindLinks()
    {
        foreach (var link in PatientColumnName.IsUsual(PatientColumn) ? ListByColumns() : [])
            yield return (SlideOption, link.SlideColumn!, link);

        // Without a usual column of slides, ids are found in file names. Few different values are no patients.
        foreach (var column in Usual(table, SlideColumns) is null ? table.Columns : [])
        {
            var link = new SlidePatients(table, column, slideColumn: null);
            if (link.patients.Length * 3 >= table.Rows.Count)
                yield return (IdOption, column, link);
        }
    }

    private static NextStep AskForColumn(string option, string label, DelimitedTable table)
    {
        var columns = $"one of: {string.Join(", ", table.Columns)}.";
        return new NextStep($"Name {option}, {columns}") { OnPage = $"Choose it under “{label}”, {columns}" };
    }

    private NextStep Suggest(string option, string column, int fitting, int slides)
    {
        var found = $"Column '{column}' fits {fitting} of {Readable.Counted(slides, "slide")}";
        var inTerminal = $"{found}: add {option} \"{column}\"";
        var onPage = $"{found}: choose it under “{(option == IdOption ? FieldLabels.PatientColumn : FieldLabels.SlideColumn)}”";
        if (option == IdOption && SlideColumn is not null)
            return new($"{inTerminal}, and remove {SlideOption}") { OnPage = $"{onPage}, and none under “{FieldLabels.SlideColumn}”." };
        return new(inTerminal) { OnPage = $"{onPage}." };
    }

    private NextStep AskForLink()
    {
        string Advise(string verb, string slides, string ids) => $"{verb} the column with the slides' file names {slides}, or the one "
            + $"whose ids are in the file names {ids}. Columns: {string.Join(", ", table.Columns)}.";
        var onPage = Advise("Choose", $"under “{FieldLabels.SlideColumn}”", $"under “{FieldLabels.PatientColumn}”");
        return new NextStep(Advise("Name", $"with {SlideOption}", $"with {IdOption}")) { OnPage = onPage };
    }

    private IEnumerable<SlidePatients> ListByColumns()
    {
        foreach (var column in table.Columns)
        {
            SlidePatients link;
            try
            {
                link = new SlidePatients(table, PatientColumn, column);
            }
            catch (LamellaException)
            {
                // A column with the same value for several patients, such as the clinic, names no slides.
                continue;
            }

            yield return link;
        }
    }

    private static string? Usual(DelimitedTable table, string[] names) =>
        names.Select(name => table.Columns.FirstOrDefault(column => column.Equals(name, StringComparison.OrdinalIgnoreCase)))
            .FirstOrDefault(column => column is not null);

    private static bool IsDistinctive(string id) => id.Length >= (id.All(char.IsAsciiDigit) ? MinNumberLength : MinIdLength);

    private static bool IsPartOf(string stem, string id)
    {
        for (var at = stem.IndexOf(id, StringComparison.Ordinal); at >= 0; at = stem.IndexOf(id, at + 1, StringComparison.Ordinal))
        {
            var end = at + id.Length;
            if ((at == 0 || !char.IsLetterOrDigit(stem[at - 1])) && (end == stem.Length || !char.IsLetterOrDigit(stem[end])))
                return true;
        }

        return false;
    }
}
