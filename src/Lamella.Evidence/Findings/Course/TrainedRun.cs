namespace Lamella.Evidence;

/// <summary>One arm under one seed.</summary>
/// <param name="Strategy">Its strategy, when federated.</param>
/// <param name="ModelSha256">Null if it has no model file.</param>
internal sealed record TrainedRun(string Arm, string? Strategy, ulong Seed, int Rounds, string? ModelSha256,
    bool IsTested, bool IsDegraded);

/// <summary>How a federated run ended.</summary>
/// <param name="Status"><c>completed</c>, <c>completed-degraded</c>, <c>failed</c> or <c>cancelled</c>.</param>
/// <param name="Detail">Details for the reader; may be empty.</param>
internal sealed record RunConclusion(string Strategy, ulong Seed, string Status, string Detail = "");

/// <summary>A hospital's contribution to a federated run.</summary>
/// <param name="Late">Rounds that closed before its update arrived.</param>
/// <param name="Excluded">Rounds that rejected its update.</param>
/// <param name="Reason">Why updates were late or excluded; empty if none were.</param>
internal sealed record SiteParticipation(string Strategy, ulong Seed, SiteId Site, int Invited, int Contributed, int Late, int Excluded,
    string Reason = "");

/// <summary>One round of one run.</summary>
/// <param name="Round">Round, from 1; 0 is the initial model.</param>
/// <param name="Loss">Mean training loss of the round; null when not measured.</param>
/// <param name="ValidationLoss">Loss on the validation patients before the round; null without early stopping.</param>
internal sealed record LearningCurvePoint(string Arm, string? Strategy, ulong Seed, int Round, double? Loss, double? ValidationLoss);

/// <summary>The bytes of one federated run, averaged over seeds.</summary>
/// <param name="ToSites">Bytes of models sent to all hospitals.</param>
/// <param name="FromSites">Bytes of updates sent by all hospitals.</param>
internal sealed record ArmTraffic(string Strategy, long ToSites, long FromSites);
