namespace Lamella.Federation;

/// <summary>The result of a site's work on a round.</summary>
internal closed record WorkResult;

/// <summary>An update, stored at the site together with the state it belongs to.</summary>
/// <param name="Update">SHA-256 of its file.</param>
/// <param name="Bytes">Length of the file.</param>
/// <param name="Samples">Its training patients.</param>
/// <param name="FirstStep">Training steps that the site had taken in this run before.</param>
/// <param name="Steps">Steps taken for it; 0 in a preparation round.</param>
/// <param name="Loss">Mean training loss; null if not requested.</param>
/// <param name="HoldoutLoss">Loss of the base model on validation patients; null if not requested.</param>
/// <param name="HoldoutSamples">Number of those patients.</param>
internal sealed record UpdateMade(
    string Update, long Bytes, long Samples, long FirstStep, long Steps, double? Loss, double? HoldoutLoss, long HoldoutSamples,
    long BytesReceived) : WorkResult;

/// <summary>The work failed.</summary>
/// <param name="Code">Stable code; the error text stays at the site.</param>
/// <param name="IsFinal">Whether a retry is useless.</param>
internal sealed record WorkFailure(string Code, bool IsFinal) : WorkResult;
