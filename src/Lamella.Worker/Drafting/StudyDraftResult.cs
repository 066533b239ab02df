namespace Lamella.Worker;

/// <summary>The result of <see cref="StudyDrafter"/>.</summary>
/// <param name="DataFolder">The folder to which paths in the maps are relative.</param>
/// <param name="MapFolder">The folder of the written maps; null if nothing was written.</param>
/// <param name="IsEncoderUnnamed">Whether neither the bags nor the request name the encoder.</param>
internal sealed record StudyDraftResult(ProtocolDraft Draft, string DataFolder, string? MapFolder, bool IsEncoderUnnamed)
{
    /// <summary>Gets what the draft uses and leaves out; null for a pilot, and if its tables have errors.</summary>
    internal Inventory? Inventory { get; init; }
}
