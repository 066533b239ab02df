namespace Lamella.Federation;

/// <summary>Why a group's exact totals are withheld.</summary>
internal enum ExactObjection
{
    /// <summary>A hospital's approval does not allow exact totals.</summary>
    NoConsent,

    /// <summary>A difference from earlier exact totals would expose a few patients.</summary>
    Difference,

    /// <summary>The outcomes of a few patients in very small hospitals would follow by subtraction.</summary>
    SmallHospitals,
}
