namespace Lamella.Cli;

/// <summary>The options that say how a draft reads the patients' table.</summary>
internal sealed class TableOptions
{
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

    private readonly Option<string[]> predictors = new("--predictors")
    {
        Description = $"The columns that were known before the outcome, and predict it; or '{PilotInterview.None}'. Default: asked, and "
            + "none in a script.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string[]> confounders = new("--adjust-for")
    {
        Description = $"Columns for which the odds or hazard ratios are adjusted, and which need not predict; or '{PilotInterview.None}'.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly PatientTableOptions patients = new();

    private readonly Option<string[]> confirmed = new("--confirm")
    {
        Description = "A check or a column that has stopped the command, although the data are right as they are.",
    };

    public TableOptions(Command command)
    {
        Option[] ofOutcome = [outcome, positive, asNumber, time, start, seen, censored];
        foreach (var option in ofOutcome.Concat([patient, predictors, confounders, .. patients.All, confirmed]))
            command.Add(option);
    }

    /// <summary>Gets a request that says nothing.</summary>
    public static StudyDraftRequest None { get; } =
        new(Tables: [], Bags: [], Output: "", Outcome: "", Time: "", Event: "", Patients: [], Site: "", Force: false);

    public Option<string[]> Predictors => predictors;

    public Option<string[]> Confounders => confounders;

    /// <summary>Reads a request that names no files yet.</summary>
    public StudyDraftRequest Read(ParseResult parsed) => patients.Read(parsed) with
    {
        Outcome = parsed.GetValue(outcome) ?? "",
        Time = parsed.GetValue(time)?.FirstOrDefault() ?? "",
        FurtherTimes = [.. parsed.GetValue(time)?.Skip(1) ?? []],
        Event = parsed.GetValue(seen) ?? "",
        Patients = parsed.GetValue(patient) ?? [],
        Censored = parsed.GetValue(censored) ?? "",
        Positive = parsed.GetValue(positive) ?? [],
        IsOutcomeNumber = parsed.GetValue(asNumber),
        Start = parsed.GetValue(start) ?? "",
        Predictors = parsed.GetResult(predictors) is null ? null : parsed.GetValue(predictors),
        AdjustFor = parsed.GetResult(confounders) is null ? null : parsed.GetValue(confounders),
        Confirmed = parsed.GetValue(confirmed) ?? [],
    };
}
