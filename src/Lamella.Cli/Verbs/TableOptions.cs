namespace Lamella.Cli;

/// <summary>The options that say how a draft reads the patients' table.</summary>
internal sealed class TableOptions
{
    private readonly Option<string> sheet = new("--sheet") { Description = "Sheet of a workbook. Default: the largest." };

    private readonly Option<string[]> join = new("--join")
    {
        Description = "Further files or sheets with columns of the same patients. Default: the sheets that clearly are such.",
        AllowMultipleArgumentsPerToken = true
    };

    private readonly Option<int?> header = new("--header-row") { Description = "Line with the column names. Default: detected." };

    private readonly Option<string> outcome = new("--outcome") { Description = "Column to predict. Default: guessed." };

    private readonly Option<string[]> positive = new("--positive")
    {
        Description = "The codes of the outcome that count as positive. The draft lists the negative ones. Default: guessed.",
        AllowMultipleArgumentsPerToken = true
    };

    private readonly Option<bool> asNumber = new("--as-number") { Description = "Predict the ordered codes of --outcome as a number." };

    private readonly Option<string[]> time = new("--time")
    {
        Description = "Time column of a survival study, with numbers or dates. Of several, such as death and last contact, the first "
            + "known one counts.",
        AllowMultipleArgumentsPerToken = true
    };

    private readonly Option<string> start = new("--start")
    {
        Description = "Column with the first date, if --time has dates. Default: guessed.",
    };

    private readonly Option<string> seen = new("--event")
    {
        Description = "Event column of a survival study. To name the values that mean the event: status=2 or status=dead,relapse."
    };

    private readonly Option<string> censored = new("--censored")
    {
        Description = "In place of --event: a column with 1 for a censored patient.",
    };

    private readonly Option<string[]> patient = new("--id")
    {
        Description = "Column with the patient's id: one for all tables, or one for each table in the same order. Default: detected by "
            + "its name.",
        AllowMultipleArgumentsPerToken = true
    };

    private readonly Option<string> site = new("--site") { Description = "Column with the hospital, if a table contains several." };

    private readonly Option<string[]> include = new("--include")
    {
        Description = "Criteria for patients or slides, with codes or a range: grade=2,3 age=18.. specimen=biopsy",
        AllowMultipleArgumentsPerToken = true
    };

    private readonly OwnerOption owners = new();

    private readonly Option<string[]> confirmed = new("--confirm")
    {
        Description = "A check that has stopped the command, although the data are right as they are. It then only warns.",
    };

    public TableOptions(Command command)
    {
        confirmed.AcceptOnlyFromAmong([.. DataChecks.All]);
        Option[] all =
            [outcome, positive, asNumber, time, start, seen, censored, patient, site, include, sheet, join, header, owners, confirmed];
        foreach (var option in all)
            command.Add(option);
    }

    /// <summary>Gets a request that says nothing.</summary>
    public static StudyDraftRequest None { get; } =
        new(Tables: [], Bags: [], Output: "", Outcome: "", Time: "", Event: "", Patients: [], Site: "", Force: false);

    /// <summary>Reads a request that names no files yet.</summary>
    public StudyDraftRequest Read(ParseResult parsed) => None with
    {
        Outcome = parsed.GetValue(outcome) ?? "",
        Time = parsed.GetValue(time)?.FirstOrDefault() ?? "",
        FurtherTimes = [.. parsed.GetValue(time)?.Skip(1) ?? []],
        Event = parsed.GetValue(seen) ?? "",
        Patients = parsed.GetValue(patient) ?? [],
        Site = parsed.GetValue(site) ?? "",
        Include = parsed.GetValue(include) ?? [],
        Censored = parsed.GetValue(censored) ?? "",
        Positive = parsed.GetValue(positive) ?? [],
        IsOutcomeNumber = parsed.GetValue(asNumber),
        Join = parsed.GetValue(join) ?? [],
        Start = parsed.GetValue(start) ?? "",
        Sheet = parsed.GetValue(sheet) ?? "",
        HeaderRow = parsed.GetValue(header),
        Owners = owners.Read(parsed),
        Confirmed = parsed.GetValue(confirmed) ?? [],
    };
}
