namespace Lamella.Federation;

/// <summary>
/// A setting that only a simulation can carry out. Checks, proposals and reports all read the one table here.
/// </summary>
/// <param name="Key">The setting in the protocol.</param>
/// <param name="What">What it does, as a noun.</param>
/// <param name="Remedy">What to change so that hospitals can run the study; null if they run it without this part.</param>
internal sealed record Capability(string Key, string What, string? Remedy)
{
    private static readonly (Func<StudyProtocol, bool> IsUsed, Capability Capability)[] SimulatedOnly =
    [
        (HasSeveralSums, new("standardise: federated", "models that need different sums over the same patients",
            "Scale bags with 'standardise: noisy', and clinical variables with 'standardise: declared'.")),
        (p => p.Plan.Methods.Any(m => m.Custom is not null), new("kind: custom", "a strategy whose code a program brings",
            "Choose one of the strategies of docs/reference/study-protocol.md: no code travels to hospitals.")),
        (p => p.OneComputer is true, new("oneComputer", "the patients of all hospitals in one place", "Remove the line 'oneComputer'.")),
        (p => p.Baselines.Ensemble, new("baselines.ensemble", "an ensemble of the hospitals' own models", null)),
        (p => p.Baselines.Pooled, new("baselines.pooled", "a model trained on pooled data", null)),
    ];

    /// <summary>Gets the reason why hospitals cannot run a study with this setting.</summary>
    public string Reason => $"The protocol has {What} ({Key}), which only simulated studies can do.";

    /// <summary>Gets the settings of a study for which a coordinator refuses it.</summary>
    public static IEnumerable<Capability> Refused(StudyProtocol protocol) => UsedBy(protocol).Where(c => c.Remedy is not null);

    /// <summary>Gets the comparisons of a study that are left out between hospitals.</summary>
    public static IEnumerable<Capability> Skipped(StudyProtocol protocol) => UsedBy(protocol).Where(c => c.Remedy is null);

    /// <summary>Gets the baselines that hospitals train: those that are not <see cref="Skipped"/>.</summary>
    public static BaselineSpec WithoutSkipped(BaselineSpec baselines) => baselines with { Ensemble = false, Pooled = false };

    private static IEnumerable<Capability> UsedBy(StudyProtocol protocol) =>
        SimulatedOnly.Where(row => row.IsUsed(protocol)).Select(row => row.Capability);

    private static bool HasSeveralSums(StudyProtocol protocol) =>
        protocol.EachModel().Where(m => m.NeedsSums).DistinctBy(m => string.Join('\n', CovariateLayout.Summed(m))).Count() > 1;
}
