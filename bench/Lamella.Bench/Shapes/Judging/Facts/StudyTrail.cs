namespace Lamella.Bench;

/// <summary>All that the rules get of a study: its truth, the commands with their output, and the files that they left.</summary>
internal sealed record StudyTrail(StudyShape Shape, string Folder, IReadOnlyList<KnownPatient> Patients,
    IReadOnlyList<TypedCommand> Commands)
{
    public string Results => Path.Combine(Folder, "results");

    /// <summary>Gets the simulation that repeats a study between processes, because sites store no predictions.</summary>
    public string Replay => Path.Combine(Folder, "replay");

    public string Validation => Path.Combine(Folder, "validated");

    /// <summary>Gets the folder with the report of a pilot's first result (<see cref="ShapedSequel"/>).</summary>
    public string FirstPilot => Path.Combine(Folder, "first-pilot");

    /// <summary>Gets that with its report after the primary model was changed.</summary>
    public string EditedPilot => Path.Combine(Folder, "edited-pilot");

    /// <summary>Gets the results of the study between processes that a further hospital has rejected.</summary>
    public string Rejected => Path.Combine(Folder, "rejected");

    public string Predicted => Path.Combine(Folder, "predicted");

    public string Explained => Path.Combine(Folder, "explained");

    /// <summary>Gets the folder of the same explanations after the table has grown.</summary>
    public string ExplainedLater => Explained + "-later";

    /// <summary>Gets the folder with each hospital's roster.</summary>
    public string Rosters => Path.Combine(Shape.Has(Trait.Processes) ? Folder : Results, "rosters");

    /// <summary>Gets the folder with the study's page of each console.</summary>
    public string ConsolePages => Path.Combine(Folder, "consoles");

    /// <summary>Gets the folder that has each hospital's dossier and egress log in a folder of their own.</summary>
    public string Audits => Path.Combine(Folder, "audits");

    /// <summary>Reads the study's results; null without a report.</summary>
    public ResultFolder? ReadResults() => ResultFolder.Read(Results, Shape.Has(Trait.Processes) ? Replay : Results, Shape);

    /// <summary>Reads the results of the study and of its later validation, as far as they have reports.</summary>
    public IEnumerable<ResultFolder> ReadAllResults() =>
        new[] { ReadResults(), ResultFolder.Read(Validation, Validation, Shape) }.OfType<ResultFolder>();
}
