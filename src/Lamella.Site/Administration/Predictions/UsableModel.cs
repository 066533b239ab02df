namespace Lamella.Site;

/// <summary>Describes a finished model by what it needs of new patients.</summary>
/// <param name="Columns">The hospital's columns that it reads, after that of the patient's id.</param>
internal sealed record UsableModel(string Name, string Description, bool NeedsSlides, IReadOnlyList<string> Columns)
{
    public bool NeedsTable => Columns.Count > 1;

    /// <summary>Gets whether it predicts one of two classes, so that a hospital can adjust its risks.</summary>
    public bool CanAdjust { get; init; }

    /// <summary>Gets the adjustment of its risks that is in force; null for none.</summary>
    public RiskAdjustment? Adjustment { get; init; }

    /// <param name="map">The hospital's map in the model's study.</param>
    public static UsableModel Of(string name, StudyProtocol model, SiteMap map) => new(name, ModelWords.Describe(model),
        model.Inputs.Bags is not null, [map.Tables[0].Patient, .. model.Inputs.Clinical.SelectMany(input => ColumnsOf(input, map))])
    {
        CanAdjust = model.Task is BinaryTask,
    };

    /// <summary>Gets a request without slides that the model does not read.</summary>
    /// <exception cref="LamellaException">The request lacks something that the model reads.</exception>
    public PredictionRequest Select(PredictionRequest request) => request switch
    {
        { Table: null } when NeedsTable =>
            throw Lacks("clinical values", $"a table with the columns {string.Join(", ", Columns)}", "table"),
        { Table: null, Adjusts: true } => throw new LamellaException(ErrorCodes.UsageWrong, "An adjustment needs the patients' outcomes.",
            new NextStep("Name a table with them: add --table NAME") { OnPage = "Choose a table with them." }),
        { Slides: null } when NeedsSlides => throw Lacks("slides", "a folder of slides", "slides"),
        _ => NeedsSlides ? request : request with { Slides = null },
    };

    private static IEnumerable<string> ColumnsOf(string variable, SiteMap map) => map.Times.GetValueOrDefault(variable) is { } time
        ? time.To.Prepend(time.From).Where(column => column.Length > 0) : [map.Columns.GetValueOrDefault(variable, variable)];

    private static LamellaException Lacks(string input, string choice, string option) => new(ErrorCodes.UsageWrong,
        $"The model reads {input}.", new NextStep($"Name {choice}: add --{option} NAME") { OnPage = $"Choose {choice}." });
}
