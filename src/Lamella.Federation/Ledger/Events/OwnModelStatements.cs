namespace Lamella.Federation;

/// <summary>A site sends its own model of a finished run to the study's hospitals. The file is not part of the ledger.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="File">Blob of the encrypted model (<see cref="OwnModelCipher"/>).</param>
/// <param name="Bytes">Its length.</param>
/// <param name="Recipients">The hospitals that can decrypt it, in the order of their parts in the file.</param>
internal sealed record OwnModelSent(
    SiteId Site, long Number, Head Seen, RunId Run, string File, long Bytes, ImmutableArray<ModelRecipient> Recipients)
    : SiteStatement(Site, Number, Seen), IRunEvent;

/// <summary>A hospital for which an own model is encrypted.</summary>
/// <param name="Key">The <see cref="StudyApproved.ReceivingKey"/> of its approval.</param>
internal sealed record ModelRecipient(SiteId Site, string Key);

/// <summary>A site has tested the own models that it received, on the patients of its score of the run's model.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Figures">Empty if they would describe a small group.</param>
internal sealed record OwnModelsTested(SiteId Site, long Number, Head Seen, RunId Run, ImmutableArray<RivalFigure> Figures)
    : SiteStatement(Site, Number, Seen), IRunEvent;

/// <summary>What a hospital has found about a rival of the federated model.</summary>
/// <param name="Arm">An own model, their ensemble, or the mean of their figures; see <see cref="ArmNames"/>.</param>
/// <param name="Metric">The task's first metric; null for the mean, and for an own model at home, which has a score already.</param>
/// <param name="Gain">The federated model's figure minus the rival's; null where the two are not compared.</param>
internal sealed record RivalFigure(string Arm, ScoredMetric? Metric, PairedGain? Gain);

/// <summary>A paired difference between two figures.</summary>
/// <param name="Error">Its standard error, including any noise.</param>
internal sealed record PairedGain(double Value, double Error);
