namespace Lamella.Federation;

/// <summary>Why a group's totals carry noise although the protocol permits exact ones.</summary>
internal enum ExactObjection
{
    /// <summary>A hospital has not allowed exact totals.</summary>
    NoConsent,

    /// <summary>A difference from earlier exact totals would expose a few patients.</summary>
    Difference,

    /// <summary>The outcomes of a few patients in very small hospitals would follow by subtraction.</summary>
    SmallHospitals,
}
