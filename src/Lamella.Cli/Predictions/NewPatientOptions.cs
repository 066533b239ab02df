namespace Lamella.Cli;

/// <summary>The options that name new patients by their slides and table.</summary>
internal sealed class NewPatientOptions
{
    private readonly Option<string?> slides = new("--slides") { Description = "One slide, or a folder of slides or features." };
    private readonly Option<string?> table = new("--table") { Description = "The patients' table, with the study's columns." };
    private readonly Option<string?> patient = new("--id") { Description = "The table's column with the patient's id." };
    private readonly Option<string?> column = new("--slide-column") { Description = "The table's column with the slide's file." };
    private readonly Option<string?> contract = new("--contract") { Description = "The extraction contract. Default: the model's." };
    private readonly Option<double?> resolution = new("--mpp") { Description = "Micrometres per pixel of slides that do not state them." };

    private readonly OwnerOption owners = new();

    public NewPatientOptions(Command command)
    {
        foreach (var option in new Option[] { slides, table, patient, column, contract, resolution, owners })
            command.Add(option);
    }

    public NewPatientFiles Read(ParseResult parsed) => new(parsed.GetValue(slides), parsed.GetValue(table))
    {
        PatientColumn = parsed.GetValue(patient),
        SlideColumn = parsed.GetValue(column),
        Contract = parsed.GetValue(contract),
        Owners = owners.Read(parsed),
        MicronsPerPixel = SlideArguments.RequireResolution(parsed.GetValue(resolution)),
    };
}
