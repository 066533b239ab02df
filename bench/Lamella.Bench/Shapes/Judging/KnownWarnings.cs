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
        ("The values of '", [Trait.HospitalSignal, Trait.OneOutcome, Trait.OtherPrevalence]),
        ("The outcome is skewed", []),
        ("than others are left out because", null),
        ("Patients without a known event are left out", null),
        ("Several of the patients' ids may be of one person", null),
        ("The features of some slides are on another scale", null),
        ("are unlike those of the model", [Trait.HospitalSignal]),
        ("check whether the codes of the outcome are reversed", null),
        ("The totals lack at least one hospital", null),
        ("Repeat this study before citing it", null),
        ("Rare codes may be scored wrongly", null),
        ("The training has not converged", null),
        ("The model overfits", null),
        ("did clearly better", null),
    ];

    public static bool IsKnown(string warning) => Regex.IsMatch(warning, OfCalibration) || Others.Any(one => warning.Contains(one.Words));

    /// <summary>Gets whether a warning cannot be true of a shape.</summary>
    public static bool IsUntrue(string warning, StudyShape shape) =>
        Others.Any(one => warning.Contains(one.Words) && one.TrueWith is not null && !shape.HasAny(one.TrueWith));
}
