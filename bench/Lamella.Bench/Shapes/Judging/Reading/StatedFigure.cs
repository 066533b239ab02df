namespace Lamella.Bench;

/// <summary>An AUC, C-index or R² of the federated model, as a page or a file states it.</summary>
/// <param name="Source">Where it stands.</param>
/// <param name="Scope">Whom it is about, by the names of summary.csv.</param>
internal sealed record StatedFigure(string Source, string Scope, double Value)
{
    public const string Overall = "pooled";
    public const string Within = "within-sites";
    public const string MeanOfHospitals = "mean-of-sites";
    public const string External = "external";
    public const string TestSet = "test-set";
    public const string HospitalPrefix = "site:";

    /// <summary>Gets the scopes of the groups that are never blended, in the order of a first page.</summary>
    public static string[] Groups { get; } = [External, TestSet, Overall];

    /// <summary>Gets the group in which a figure within hospitals compares patients.</summary>
    public string WithinGroup { get; init; } = Overall;

    public string Group => Scope == Within ? WithinGroup : Scope;

    /// <summary>Gets the lower end of its interval.</summary>
    public double? Low { get; init; }

    /// <summary>Gets the upper end; only findings.json gives it.</summary>
    public double? High { get; init; }

    public double? Patients { get; init; }

    public double? Hospitals { get; init; }

    /// <summary>Gets the hospitals, if it names them.</summary>
    public IReadOnlyList<string>? Sites { get; init; }

    public override string ToString() => Scope == Within ? $"{Source} ({Group}, {Scope})" : $"{Source} ({Scope})";
}
