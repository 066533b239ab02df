namespace Lamella.Protocols;

/// <summary>What a draft does with a column.</summary>
internal enum ColumnRole
{
    Predictor,

    Outcome,

    /// <summary>Known only after diagnosis.</summary>
    Later,

    /// <summary>Free text, which never predicts.</summary>
    Text,

    /// <summary>Remarks, which predict only if the author chooses them.</summary>
    Remarks,

    /// <summary>Only read by an inclusion criterion.</summary>
    Criterion,

    /// <summary>Written as a comment, which the author can turn into a predictor.</summary>
    LeftOut,
}

/// <summary>A column's role in a draft.</summary>
/// <param name="Role">The role.</param>
/// <param name="Reason">Why the column has it, or what is in doubt; empty for a plain predictor.</param>
/// <param name="IsDoubtful">Whether the author must confirm the role.</param>
internal sealed record ColumnUse(ColumnRole Role, string Reason = "", bool IsDoubtful = false);
