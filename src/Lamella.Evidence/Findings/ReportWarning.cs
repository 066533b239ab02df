using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>Something that a reader must know beside the answers.</summary>
/// <param name="Title">A few words that stand before the text; may be empty.</param>
public sealed record ReportWarning(WarningKind Kind, string Text, string Title = "")
{
    /// <summary>Gets the few words that name it on the first page.</summary>
    [JsonInclude]
    internal string Brief { get; init; } = Text;

    /// <summary>Gets the title and the text.</summary>
    public override string ToString() => Title.Length == 0 ? Text : $"{Title} {Text}";
}

/// <summary>What a warning is about.</summary>
public enum WarningKind
{
    /// <summary>Where the data or the signatures come from.</summary>
    Origin,

    /// <summary>A predictor that may give away the outcome.</summary>
    Leak,

    /// <summary>A hospital's column that differs from those of the others.</summary>
    Data,

    /// <summary>Hospitals whose patients the figures lack.</summary>
    MissingHospitals,

    /// <summary>What the model has learned.</summary>
    Model,

    /// <summary>Predictions that do not match the outcomes.</summary>
    Calibration,

    /// <summary>Choices that were made with a result in sight.</summary>
    Change,

    /// <summary>An own model, or the ensemble, that does clearly better than the federated model.</summary>
    Rival,
}
