using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Applies a model with its passport to patients. The worker runs it as an <see cref="ExplainJob"/>.</summary>
internal sealed record ModelJob : CasesJob
{
    /// <summary>Name of the table of results in the output folder.</summary>
    public const string Predictions = "predictions.csv";

    /// <summary>Gets the folder of the model with its passport.</summary>
    public required string Passport { get; init; }

    /// <summary>Gets the hospital's own model, to show beside the first; null: none.</summary>
    public string? OwnModel { get; init; }

    /// <summary>
    /// Gets the hospital's part in the model's study, whose test patients are then used; null: all patients, of whom some may have trained
    /// the model.
    /// </summary>
    public StudyUse? Study { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => [Passport, .. base.Reads, .. new[] { OwnModel }.OfType<string>()];
}

/// <summary>The result of a <see cref="CasesJob"/>.</summary>
/// <param name="Patients">Patients with a result.</param>
/// <param name="Unlike">The patients whose slides look unlike those of the study; null if the model cannot tell.</param>
/// <param name="HasPage">Whether there is a page that shows them on slides.</param>
internal sealed record ModelApplied(int Patients, int? Unlike, bool HasPage)
{
    /// <summary>Gets the place of each row and file of new patients; null for those of a study. It stays at the hospital.</summary>
    public Inventory? Inventory { get; init; }

    /// <summary>Gets what people should know before they rely on the results; it stays at the hospital.</summary>
    public ImmutableArray<string> Cautions { get; init; } = [];
}
