namespace Lamella.Cli;

/// <summary>The options that say which rows and files are a table's patients. Every command that reads a table has them.</summary>
internal sealed class PatientTableOptions
{
    private readonly Option<string> sheet = new("--sheet") { Description = "Sheet of a workbook. Default: the largest." };
    private readonly Option<int?> header = new("--header-row") { Description = "Line with the column names. Default: detected." };
    private readonly Option<string> site = new("--site") { Description = "Column with the hospital, if a table contains several." };
    private readonly OwnerOption owners = new();

    private readonly Option<string[]> join = new("--join")
    {
        Description = "Further files or sheets with columns of the same patients. Default: the sheets that clearly are such.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string[]> include = new("--include")
    {
        Description = "Criteria for patients or slides, with codes or a range: grade=2,3 age=18.. specimen=biopsy. For a word in "
            + "the slides' names: slide-kind=CD8 or slide-kind!=frozen. A pilot and a validation keep them, until you give 'none'.",
        AllowMultipleArgumentsPerToken = true,
    };

    public IEnumerable<Option> All => [site, include, sheet, join, header, owners];

    /// <summary>Reads a request that names no files yet.</summary>
    public StudyDraftRequest Read(ParseResult parsed) => TableOptions.None with
    {
        Site = parsed.GetValue(site) ?? "",
        Include = parsed.GetValue(include) ?? [],
        Join = parsed.GetValue(join) ?? [],
        Sheet = parsed.GetValue(sheet) ?? "",
        HeaderRow = parsed.GetValue(header),
        Owners = owners.Read(parsed),
    };
}
