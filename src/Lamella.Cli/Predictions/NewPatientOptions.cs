namespace Lamella.Cli;

/// <summary>The options that name new patients by their slides and table.</summary>
internal sealed class NewPatientOptions
{
    private readonly Option<string?> slides = new("--slides") { Description = "One slide, or a folder of slides or features." };
    private readonly Option<string?> table = new("--table") { Description = "The patients' table." };
    private readonly Option<string?> patient = new("--id") { Description = "The table's column with the patient's id." };
    private readonly Option<string?> column = new("--slide-column") { Description = "The table's column with the slide's file." };
    private readonly Option<string?> contract = new("--contract") { Description = "The extraction contract. Default: the model's." };
    private readonly Option<double?> resolution = new("--mpp") { Description = "Micrometres per pixel of slides that do not state them." };

    private readonly PatientTableOptions rows = new();

    private readonly Option<string[]> matches = new("--match")
    {
        Description = "VARIABLE=COLUMN or VARIABLE:CELL=CODE: how the table names a variable or code of the model, or 'none'.",
    };

    private readonly Option<bool> yes = new("--yes") { Description = "Ask nothing, and accept the guesses." };

    public NewPatientOptions(Command command)
    {
        Option[] all = [slides, table, patient, column, contract, resolution, .. rows.All, matches, yes];
        foreach (var option in all)
            command.Add(option);
    }

    public NewPatientFiles Read(ParseResult parsed)
    {
        var request = rows.Read(parsed);
        return new NewPatientFiles(parsed.GetValue(slides), parsed.GetValue(table))
        {
            PatientColumn = parsed.GetValue(patient),
            SlideColumn = parsed.GetValue(column),
            Contract = parsed.GetValue(contract),
            MicronsPerPixel = SlideArguments.RequireResolution(parsed.GetValue(resolution)),
            Join = [.. request.Join.Select(name => File.Exists(name) ? Path.GetFullPath(name) : name)],
            Include = request.Include,
            SiteColumn = request.Site.Length > 0 ? request.Site : null,
            Sheet = request.Sheet.Length > 0 ? request.Sheet : null,
            HeaderRow = request.HeaderRow,
            Owners = request.Owners,
        };
    }

    public string[] ReadMatches(ParseResult parsed) => parsed.GetValue(matches) ?? [];

    /// <inheritdoc cref="PilotVerb.Create" path="/param"/>
    public PilotTerminal OpenTerminal(ParseResult parsed, TextReader? person, CancellationToken cancellation) =>
        PilotTerminal.Open(parsed.InvocationConfiguration.Output, person, parsed.GetValue(yes), cancellation);
}
