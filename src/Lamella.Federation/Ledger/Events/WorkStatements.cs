namespace Lamella.Federation;

/// <summary>R5: a site submits an update by its hash; the file is not part of the ledger.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Base">Blob of the model it started from.</param>
/// <param name="Update">Blob of the update.</param>
/// <param name="Bytes">Length of the update.</param>
/// <param name="Samples">Its training patients.</param>
/// <param name="FirstStep">Training steps that the site had taken in this run before.</param>
/// <param name="Steps">Training steps taken for it; 0 in a preparation round.</param>
/// <param name="Loss">Mean training loss; null if not requested.</param>
/// <param name="HoldoutLoss">Loss of the base model on validation patients; null if not requested.</param>
/// <param name="HoldoutSamples">Number of validation patients.</param>
internal sealed record UpdateSubmitted(
    SiteId Site, long Number, Head Seen, RunId Run, int Round, string Base, string Update, long Bytes, long Samples, long FirstStep,
    long Steps, double? Loss,
    double? HoldoutLoss, long HoldoutSamples, long BytesReceived) : SiteStatement(Site, Number, Seen), IRunEvent;

/// <summary>R4: a site failed to do the round's work. Only the code is sent; the error text stays at the site.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Code">Stable code.</param>
/// <param name="Final">Whether the site gives up on this round.</param>
internal sealed record WorkFailed(SiteId Site, long Number, Head Seen, RunId Run, int Round, string Code, bool Final)
    : SiteStatement(Site, Number, Seen), IRunEvent;
