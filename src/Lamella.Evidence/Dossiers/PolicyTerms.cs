namespace Lamella.Evidence;

/// <summary>Describes a hospital's policy, with the key names of its file. A test compares the list with the policy's fields.</summary>
internal static class PolicyTerms
{
    public static IReadOnlyList<DossierLine> Of(SitePolicy policy) =>
    [
        new("coordinators", List(policy.Coordinators)),
        new("studies", List(policy.Studies)),
        new("purposes", List(policy.Purposes)),
        new("approval.names", List(policy.Approvers)),
        new("approval.accounts", List(policy.Accounts)),
        new("approval.persons", Number(policy.RequiredApprovers)),
        new("metrics", List(policy.Metrics)),
        new("smallestCell", $"{Number(policy.MinCellSize)} patients or more"),
        new("tellCounts", policy.SharesPatientCounts ? "yes" : "no; each update still states its number of training "
            + "patients, which sets its weight"),
        new("updates.minimumPatients", $"{Number(policy.MinPatients)} patients or more"),
        new("updates.minimumOwnPatients", policy.MinOwnPatients is { } own
            ? $"{Number(own)} or more under masks, where the minimum above counts the sum without its largest hospital"
            : "not set; the minimum above counts the hospital's own patients"),
        new("updates.minBatch", policy.MinBatchSize is { } batch ? $"{Number(batch)} patients at least" : "any"),
        new("updates.maxWidth", policy.MaxWidth is { } width ? $"{Number(width)} units at most" : "any"),
        new("updates.maxDropout", policy.MaxDropout is { } dropout ? $"{dropout:0.##} at most" : "any"),
        new("updates.maxRebuilt", policy.MaxRebuiltPatients is { } rebuilt ? $"{Number(rebuilt)} patients at most" : "any"),
        new("updates.maxOutcomesRead", policy.MaxOutcomesRead is { } read ? $"{read} % at most" : "any"),
        new("updates.maxOutcomesRevealed", policy.MaxOutcomesRevealed is { } revealed ? $"{revealed} percentage points at most" : "any"),
        new("updates.maxSeeds", policy.MaxSeeds is { } seeds ? $"{Number(seeds)} at most" : "any"),
        new("updates.maximumParameters", $"{Number(policy.MaxParameters)} at most"),
        new("updates.roundBytes", $"{Number(policy.MaxUpdateBytes)} at most"),
        new("updates.studyBytes", $"{Number(policy.MaxStudyBytes)} at most"),
        new("updates.minimumSites", Number(policy.MinSites)),
        new("updates.confirmedSites", policy.CountsConfirmedSites ? "only hospitals confirmed at a roll call count"
            : "all hospitals count"),
        new("updates.exactSums", policy.AllowsExactSums ? "allowed" : "only if minimumSites is 1"),
        new("privacy.epsilon", $"{(policy with { Agreement = null }).GetDemandedEpsilon():0.##} at most, unless an agreement is recorded"),
        new("privacy.agreement", policy.Agreement ?? "none"),
        new("privacy.budget", $"epsilon {policy.Budget:0.##} for each patient, over all studies with differential privacy"),
        new("hours", policy is { WorkFrom: { } from, WorkUntil: { } until } ? $"{from:HH:mm} to {until:HH:mm}" : "any"),
        new("retention", policy.RetentionDays is { } days ? $"{Number(days)} days after a study's end" : "until a person runs site purge"),
        new("confinement", policy.AllowsUnconfinedWork ? "optional" : "required"),
        new("machine.cores", policy.MaxCores is { } cores ? $"{Number(cores)} at most" : "all"),
        new("machine.bandwidth", policy.MaxBytesPerSecond is { } rate ? $"{Number(rate)} bytes a second at most" : "no limit"),
    ];

    private static string List(ImmutableArray<string> texts) =>
        texts.IsEmpty ? "none" : string.Join(", ", texts.Select(t => t == "*" ? "any" : t));

    private static string Number(long number) => number.ToString("N0");
}
