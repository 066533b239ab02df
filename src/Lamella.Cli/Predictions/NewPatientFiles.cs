namespace Lamella.Cli;

/// <summary>Names the slides and the table to which a model is applied. What is null is absent, or detected.</summary>
/// <param name="Slides">One slide, or a folder of slides or features.</param>
internal sealed record NewPatientFiles(string? Slides, string? Table)
{
    public string? PatientColumn { get; init; }

    public string? SlideColumn { get; init; }

    /// <summary>Gets the extraction contract; null for that of the model's passport.</summary>
    public string? Contract { get; init; }

    public double? MicronsPerPixel { get; init; }

    /// <inheritdoc cref="StudyDraftRequest.Join"/>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>Gets the criteria for patients or slides, as <c>--include</c> spells them.</summary>
    public IReadOnlyList<string> Include { get; init; } = [];

    /// <summary>Gets those of them that are about a column.</summary>
    internal IEnumerable<string> Filters => Include.Where(criterion => !SlideChoice.IsCriterion(criterion));

    /// <summary>Gets the column with the hospital, if the table contains several.</summary>
    public string? SiteColumn { get; init; }

    public string? Sheet { get; init; }

    public int? HeaderRow { get; init; }

    /// <inheritdoc cref="SlidesJob.Owners"/>
    public ImmutableSortedDictionary<string, string>? Owners { get; init; }

    /// <summary>Gets the request of a draft that reads the same tables.</summary>
    public StudyDraftRequest ToRequest() => TableOptions.None with
    {
        Tables = [Table!],
        Patients = PatientColumn is null ? [] : [PatientColumn],
        Join = Join,
        Sheet = Sheet ?? "",
        HeaderRow = HeaderRow,
    };

    /// <summary>Adds the choices of an earlier run on the same cohort. A criterion replaces only that of its own column.</summary>
    public NewPatientFiles Recall(NewPatientFiles earlier)
    {
        static string ColumnOf(string criterion) => criterion[..Math.Max(0, criterion.LastIndexOf('='))];

        var isAlike = Path.GetExtension(Table) == Path.GetExtension(earlier.Table);
        var kept = earlier.Include.ExceptBy(Include.Select(ColumnOf), ColumnOf, StringComparer.OrdinalIgnoreCase);
        return this with
        {
            PatientColumn = PatientColumn ?? earlier.PatientColumn,
            SlideColumn = SlideColumn ?? earlier.SlideColumn,
            MicronsPerPixel = MicronsPerPixel ?? earlier.MicronsPerPixel,
            Join = Join.Count > 0 ? Join : earlier.Join,
            Include = Include.Contains(PilotInterview.None) ? Include : [.. kept, .. Include],
            SiteColumn = SiteColumn ?? earlier.SiteColumn,
            Sheet = Sheet ?? (isAlike ? earlier.Sheet : null),
            HeaderRow = HeaderRow ?? (isAlike ? earlier.HeaderRow : null),
            Owners = Owners ?? earlier.Owners,
        };
    }

    /// <summary>Checks the options about the table, so that a wrong one is not stored.</summary>
    /// <exception cref="LamellaException">One does not fit it.</exception>
    public void RequireFitting()
    {
        if (!File.Exists(Table))
            return;

        var sheets = new PatientSheets(ToRequest());
        foreach (var column in new[] { PatientColumn, SlideColumn, SiteColumn }.OfType<string>().Where(name => !sheets.Has(name)))
            CommonColumns.Named(sheets.Table, column);
        try
        {
            foreach (var criterion in Filters)
                sheets.ToFilter(criterion);
        }
        catch (LamellaException fault)
        {
            var remedy = $"{fault.Remedy}\nTo drop the criteria that you gave before, add: --include {PilotInterview.None}";
            throw new LamellaException(fault.Code, fault.Fault, remedy, fault);
        }
    }

    /// <summary>Drops the word by which an option has cleared its earlier choice.</summary>
    public NewPatientFiles WithoutNone() => this with
    {
        Join = [.. Join.Except([PilotInterview.None])],
        Include = [.. Include.Except([PilotInterview.None])],
        SiteColumn = SiteColumn == PilotInterview.None ? null : SiteColumn,
    };

    public NewPatientFiles WithPaths(Func<string, string> change) => this with
    {
        Slides = Slides is null ? null : change(Slides),
        Table = Table is null ? null : change(Table),
        Contract = Contract is null ? null : change(Contract),
        Join = [.. Join.Select(change)],
    };
}
