namespace Lamella.Federation;

/// <summary>
/// Names of arms in results: <c>local:{site}</c>, <c>ensemble</c>, <c>federated</c>, <c>pooled</c>, <c>left-out</c>,
/// <c>fine-tuned</c>; <c>local</c> for every site's own model on its own patients.
/// </summary>
internal static class ArmNames
{
    /// <summary>Mean of the local models' predictions.</summary>
    public const string Ensemble = "ensemble";

    /// <summary>The federated model.</summary>
    public const string Federated = "federated";

    /// <summary>A model trained on all sites' rows in one place; possible only in simulations.</summary>
    public const string Pooled = "pooled";

    /// <summary>The federated model that each site trained further on its own patients. Only retired studies have it.</summary>
    public const string FineTuned = "fine-tuned";

    /// <summary>Every site's own model, on its own test patients.</summary>
    public const string OwnModels = "local";

    /// <summary>Gets whether sites score such a model and sign the result.</summary>
    public static bool IsScoredBySites(string? arm) => arm is Federated or OwnModels or FineTuned;

    /// <summary>Gets the models that a study asks a site for after a run, in the order of its answer.</summary>
    /// <param name="trains">Whether the site trains.</param>
    public static ImmutableArray<string> ScoredBySites(StudyProtocol protocol, bool trains) =>
        trains && protocol.Baselines.Local ? [Federated, OwnModels] : [Federated];

    /// <summary>Gets the place of an arm in tables.</summary>
    public static int OrderOf(string arm) => arm switch { Federated => 0, Ensemble => 1, Pooled => 3, _ => 2 };

    private const string LocalPrefix = "local:";

    /// <summary>Gets the arm of the model that one site trained alone.</summary>
    public static string Local(SiteId site) => LocalPrefix + site;

    /// <summary>Gets the site of a local arm; null for other arms.</summary>
    public static string? SiteOf(string arm) => arm.StartsWith(LocalPrefix, StringComparison.Ordinal) ? arm[LocalPrefix.Length..] : null;
}
