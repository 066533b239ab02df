namespace Lamella.Pathology;

/// <summary>
/// Links slides to patients with the hospital's clinical table: by a column of slides or, without one, by a patient's id in a DICOM slide
/// or in the slide's file name. Letter case and the form of accents do not matter. If two patients could own a slide, it gets neither.
/// </summary>
internal sealed class SlidePatients
{
    /// <summary>The owner of a file that belongs to no patient.</summary>
    internal const string Nobody = "none";

    private static readonly string[] SlideColumns = ["slide", "slide_id", "slideid", "file", "filename", "file_name", "image", "wsi",
        "accession", "accession_number", "container", "container_id"];
    private static readonly string[] ArchiveColumns =
        [.. SlideColumns, "accessionnumber", "accession number", "studyinstanceuid", "study_uid"];
    private static readonly string[] SeriesColumns = ["seriesinstanceuid", "series_uid", "containeridentifier", "barcode"];

    private readonly Dictionary<string, string> bySlide = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> spellings = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> known;
    private readonly FileMatcher matcher;

    /// <param name="files">All files of the folder; none if they are unknown.</param>
    /// <exception cref="LamellaException">The column of slides gives a slide two patients.</exception>
    internal SlidePatients(DelimitedTable table, string patientColumn, string? slideColumn, IReadOnlyList<NamedFile> files)
    {
        Table = table;
        PatientColumn = patientColumn;
        SlideColumn = slideColumn;
        Patients = [.. table.DistinctCells(patientColumn).Distinct(ComposedText.Comparer)];
        known = Patients.ToHashSet(ComposedText.Comparer);
        foreach (var row in slideColumn is null ? [] : table.Rows)
            AddSlides(row, slideColumn!);
        matcher = new FileMatcher(Patients, slideColumn is null ? null : bySlide, files);
    }

    /// <summary>Gets the distinct patients in the table.</summary>
    public IReadOnlyList<string> Patients { get; }

    public string PatientColumn { get; }

    /// <summary>Gets the column with the slides; null if ids are matched with file names.</summary>
    public string? SlideColumn { get; }

    internal DelimitedTable Table { get; }

    /// <summary>Gets whether nobody has named the column of slides, so that another may fit a folder better.</summary>
    internal bool IsSlideColumnOpen { get; init; }

    /// <summary>Gets the patients whom a person has given to files, by the files' paths or names.</summary>
    internal IReadOnlyDictionary<string, string> Owners { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Gets the distinct values in the column of slides.</summary>
    internal IEnumerable<string> Identifiers => bySlide.Keys;

    /// <summary>Reads the table.</summary>
    /// <param name="path">The table.</param>
    /// <param name="patientColumn">Column with the patient's id; null to detect it by its name.</param>
    /// <param name="slideColumn">Column with the slide's file; null to detect it by its name.</param>
    /// <exception cref="LamellaException">The table is missing or unreadable, a column is missing, or a slide has two patients.</exception>
    public static SlidePatients Read(string path, string? patientColumn = null, string? slideColumn = null) =>
        Read(new TableMap(path, patientColumn ?? ""), slideColumn, owners: null);

    /// <param name="slideColumn">Column with the slide's file; null to detect it, and empty for none.</param>
    /// <param name="owners">The <see cref="Owners"/>; null for none.</param>
    internal static SlidePatients Read(TableMap source, string? slideColumn, IReadOnlyDictionary<string, string>? owners)
    {
        var name = Path.GetFileName(source.File);
        var table = DelimitedTable.Read(Path.GetDirectoryName(Path.GetFullPath(source.File))!, source with { File = name });
        foreach (var named in new[] { source.Patient, slideColumn ?? "" }.Where(named => named != "" && !table.Has(named)))
        {
            throw new LamellaException(ErrorCodes.ColumnUnknown, $"'{name}' has no column '{named}'.",
                $"Use one of: {string.Join(", ", table.Columns)}.{table.EncodingAdvice}");
        }

        var patient = source.Patient.Length > 0 ? source.Patient : table.Columns.FirstOrDefault(PatientColumnName.IsUsual);
        if (patient is null)
        {
            throw new LamellaException(ErrorCodes.ColumnUnknown, $"'{name}' has no column with a usual name for the patient's id.",
                SlideTableAdvice.AskForColumn("the column (--id)", FieldLabels.PatientColumn, table));
        }

        var slides = slideColumn ?? FindUsualColumn(table);
        return new SlidePatients(table, patient, slides is "" ? null : slides, files: [])
        {
            IsSlideColumnOpen = slideColumn is null,
            Owners = owners ?? ImmutableDictionary<string, string>.Empty,
        };
    }

    /// <summary>Reads a table whose column of slides has the identifiers for an archive.</summary>
    /// <exception cref="LamellaException">As for <see cref="Read(string, string?, string?)"/>; or that column is unclear.</exception>
    internal static SlidePatients ReadIdentifiers(string path, string? patientColumn, string? slideColumn)
    {
        var read = Read(path, patientColumn, slideColumn);
        var usual = read.Table.Columns.Where(column => ArchiveColumns.Contains(column, StringComparer.OrdinalIgnoreCase)).ToList();
        if (usual.Count == 0)
            slideColumn ??= FindColumn(read.Table, SeriesColumns);
        var listed = read.With(slideColumn ?? (usual is [var only] ? only : null), files: []);
        if (listed.bySlide.Count > 0)
            return listed;

        var fault = listed.SlideColumn is { } empty
            ? $"Column '{empty}' of '{Path.GetFileName(path)}' is empty."
            : $"It is unclear which column of '{Path.GetFileName(path)}' has the archive's identifiers.";
        throw new LamellaException(ErrorCodes.SlideTableInvalid, fault,
            SlideTableAdvice.AskForColumn($"the column of slides ({SlideTableAdvice.SlideOption})", FieldLabels.SlideColumn, read.Table));
    }

    /// <summary>Finds the column that is named like one of slides; null for none.</summary>
    internal static string? FindUsualColumn(DelimitedTable table) => FindColumn(table, SlideColumns);

    /// <summary>Finds the patient of a slide; null if the table lists none or two match.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <param name="ids">Numbers of patient, case and glass that a DICOM slide has.</param>
    public string? Of(string file, IReadOnlyList<string> ids) => Match(new NamedFile(file, file, ids)).Link?.Patient;

    /// <summary>Gets the same table for the files of a folder, with a certain column of slides or with none.</summary>
    /// <exception cref="LamellaException">That column gives a slide two patients.</exception>
    internal SlidePatients With(string? slideColumn, IReadOnlyList<NamedFile> files) =>
        new(Table, PatientColumn, slideColumn, files) { Owners = Owners };

    internal FileMatch Match(NamedFile file)
    {
        if (FindOwner(file) is { } owner)
            return MatchOwner(owner, file);
        if (file.Ids.FirstOrDefault(bySlide.ContainsKey) is { } identifier)
            return MatchIdentifier(identifier, file.Ids);
        if (SlideColumn is null && file.Ids.Any(known.Contains))
            return FileMatch.Of(file.Ids.Where(known.Contains).Select(id => new SlideMatch(id, Name: null, Depth: 0)));

        var match = matcher.Match(file);
        if (match.Link is not { Cell.Length: > 0 } link)
            return match;
        return Confirm(Respell(link), file.Ids);
    }

    /// <summary>Matches a file as differential privacy needs: no row overrules another, so all that fit the file are rivals.</summary>
    internal FileMatch MatchInIsolation(NamedFile file)
    {
        if (FindOwner(file) is { } owner)
            return MatchOwner(owner, file);

        return FileMatch.Of(matcher.ListClaims(file).Select(Respell));
    }

    /// <summary>Gets whether the column of slides has a file's whole name, or a number of a DICOM slide.</summary>
    internal bool IsListed(NamedFile file) => matcher.IsListed(file) || file.Ids.Any(bySlide.ContainsKey);

    /// <summary>Gets whether the column of slides, or a person, names a file with its ending.</summary>
    /// <param name="file">Path relative to the folder of slides, with forward slashes.</param>
    internal bool NamesInFull(string file) =>
        new[] { file, Path.GetFileName(file) }.Any(name => bySlide.ContainsKey(name) || Owners.ContainsKey(name));

    /// <summary>Finds the patient of a slide that was fetched by one of <see cref="Identifiers"/>.</summary>
    /// <param name="ids">Numbers of patient, case and glass that a DICOM slide has.</param>
    internal FileMatch MatchIdentifier(string identifier, IReadOnlyList<string> ids)
    {
        if (!bySlide.TryGetValue(identifier, out var patient))
            return FileMatch.None;
        return Confirm(new SlideMatch(patient, Name: null, Depth: 0) { Cell = spellings[identifier] }, ids);
    }

    /// <summary>Checks that each of the <see cref="Owners"/> names one of some files, and a patient of the table.</summary>
    /// <exception cref="LamellaException">One does not.</exception>
    internal void RequireKnownOwners(IReadOnlyList<NamedFile> files)
    {
        foreach (var owner in Owners.Where(owner => !IsOwnerOf(owner, files)))
            throw CreateOwnerException(owner);
    }

    internal static LamellaException CreateOwnerException(KeyValuePair<string, string> owner) => new(ErrorCodes.UsageWrong,
        $"Invalid value: --owner {owner.Key}={owner.Value}. The folder has no such file, or the table has no such id.",
        $"Write the file's path within the folder, and behind the = a patient's id or {Nobody}.");

    /// <summary>Gets whether an owner names one of some files, and a patient of the table or nobody.</summary>
    internal bool IsOwnerOf(KeyValuePair<string, string> owner, IReadOnlyList<NamedFile> files) =>
        (owner.Value == Nobody || known.Contains(owner.Value)) && files.Any(file => IsNameOf(owner.Key, file));

    private static bool IsNameOf(string name, NamedFile file) =>
        ComposedText.Comparer.Equals(name, file.Path) || ComposedText.Comparer.Equals(name, file.FileName);

    private static string? FindColumn(DelimitedTable table, string[] names) =>
        names.Select(name => table.Columns.FirstOrDefault(column => column.Equals(name, StringComparison.OrdinalIgnoreCase)))
            .FirstOrDefault(column => column is not null);

    private void AddSlides(TableRow row, string column)
    {
        if (!known.TryGetValue(Table.Cell(row, PatientColumn), out var patient))
            return;

        foreach (var written in SlideCell.Split(Table.Cell(row, column)))
        {
            var slide = written.Replace('\\', '/');
            spellings.TryAdd(slide, written);
            if (bySlide.TryAdd(slide, patient) || bySlide[slide] == patient || MissingValue.IsUsualMark(written, []))
                continue;

            throw new LamellaException(ErrorCodes.SlideTableInvalid,
                $"'{Table.Map.File}' line {row.Line}: this slide is also listed for another patient.",
                "Correct the table, so that each slide has one patient. For a tissue microarray, first export each core as a picture of "
                    + "its own, for example with QuPath.");
        }
    }

    /// <summary>Gives a link its cell as the table has it.</summary>
    private SlideMatch Respell(SlideMatch link) => link.Cell.Length > 0 ? link with { Cell = spellings[link.Cell] } : link;

    /// <summary>A path overrules a name, which files in several folders may have.</summary>
    private string? FindOwner(NamedFile file) =>
        Owners.Where(owner => IsNameOf(owner.Key, file)).OrderByDescending(owner => owner.Key.Length).FirstOrDefault().Value;

    private FileMatch MatchOwner(string owner, NamedFile file)
    {
        if (!known.TryGetValue(owner, out var patient))
            return FileMatch.None with { IsDisowned = owner == Nobody };

        var cell = SlideColumn is null ? "" : file.FileName;
        return new FileMatch(new SlideMatch(patient, Name: null, Depth: 0) { Cell = cell });
    }

    /// <summary>Drops the match of a slide that itself names another patient of the table. Short numbers agree by accident.</summary>
    private FileMatch Confirm(SlideMatch listed, IReadOnlyList<string> ids)
    {
        var named = ids.Where(id => known.Contains(id) && NameSearch.IsDistinctive(id));
        return FileMatch.Of(named.Select(id => new SlideMatch(id, Name: null, Depth: 0)).Prepend(listed));
    }
}
