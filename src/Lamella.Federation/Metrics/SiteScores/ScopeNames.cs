namespace Lamella.Federation;

/// <summary>Names of the sets of test patients that metrics are computed on.</summary>
public static class ScopeNames
{
    /// <summary>The test patients of all sites together.</summary>
    public const string Pooled = "pooled";

    /// <summary>The unweighted mean of each training site's value on its own test patients.</summary>
    public const string MeanOfSites = "mean-of-sites";

    /// <summary>The patients of all sites that only test, together.</summary>
    public const string External = "external";

    /// <summary>The pairs of patients of the same hospital, over all training sites.</summary>
    public const string WithinSites = "within-sites";

    /// <summary>The patients whom the tables mark for testing, beside a cross-validation of the others.</summary>
    internal const string TestSet = "test-set";

    private const string SitePrefix = "site:";

    /// <summary>Gets the scope of all patients of a group.</summary>
    internal static string Of(PatientGroup group) => group switch
    {
        PatientGroup.Development => Pooled,
        PatientGroup.TestSet => TestSet,
        PatientGroup.External => External,
        PatientGroup.New => "new-patients",
        _ => throw new ArgumentOutOfRangeException(nameof(group)),
    };

    /// <summary>Gets the scope of one site's test patients.</summary>
    public static string Site(SiteId site) => SitePrefix + site;

    /// <summary>Gets the site of a scope; null for others.</summary>
    public static string? SiteOf(string scope) =>
        scope.StartsWith(SitePrefix, StringComparison.Ordinal) ? scope[SitePrefix.Length..] : null;
}
