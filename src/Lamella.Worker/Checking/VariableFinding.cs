namespace Lamella.Worker;

/// <summary>A problem with a predictor.</summary>
internal enum VariableFault
{
    /// <summary>All patients, or all of one site, have the same value.</summary>
    Constant,

    /// <summary>Several patients share a value far from all others, such as 0 or 999 for "unknown".</summary>
    Outlier,

    /// <summary>One site's values differ strongly from the others'.</summary>
    Shift,

    /// <summary>Sites have no code in common; they may use different codes for the same thing.</summary>
    OtherCodes,

    /// <summary>The value is missing for most patients of a site, or much more often than elsewhere.</summary>
    MissingValues,

    /// <summary>The variable alone predicts the outcome almost perfectly, or is named like one that is recorded after treatment.</summary>
    PredictsOutcome,
}

/// <summary>A problem found in a predictor.</summary>
/// <param name="Variable">The predictor.</param>
/// <param name="Fault">The kind of problem.</param>
/// <param name="Words">The description, with numbers.</param>
internal sealed record VariableFinding(string Variable, VariableFault Fault, SiteId? Site, string Words);
