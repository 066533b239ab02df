using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>The warnings that a summary can name. <see cref="CalibrationCheck"/> judges those about calibration.</summary>
internal static class KnownWarnings
{
    private const string OfCalibration = "^The predict(ed risks|ions).* (too (low|high|cautious|extreme)|may be unrelated)";

    /// <summary>Each other warning, with the shapes in which it can be true. Null for one about the study's own course.</summary>
    private static readonly (string Words, Trait[]? TrueWith)[] Others =
    [
        ("A predictor may give away the outcome", [Trait.StrongPredictor]),
        ("The amount of tissue alone predicts", []),
        ("The model may recognise something other than disease", [Trait.HospitalSignal, Trait.OneOutcome, Trait.OtherPrevalence]),
        ("values look unusual", [Trait.HospitalSignal, Trait.OneOutcome, Trait.OtherPrevalence]),
        ("The outcome is skewed", []),
        ("The choice of patients or slides may distort", null),
        ("The totals lack at least one hospital", null),
        ("Repeat this study before citing it", null),
        ("Rare codes may be scored wrongly", null),
        ("The training has not converged", null),
        ("The model overfits", null),
    ];

    public static bool IsKnown(string warning) => Regex.IsMatch(warning, OfCalibration) || Others.Any(one => warning.Contains(one.Words));

    /// <summary>Gets whether a warning cannot be true of a shape.</summary>
    public static bool IsUntrue(string warning, StudyShape shape) =>
        Others.Any(one => warning.Contains(one.Words) && one.TrueWith is not null && !shape.HasAny(one.TrueWith));
}
