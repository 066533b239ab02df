namespace Lamella.Federation;

/// <summary>What hides single patients in the numbers that a hospital sends, besides masks.</summary>
internal enum Protection
{
    None,

    /// <summary>Secret weights and a little noise: measured heuristics, without a guarantee.</summary>
    Perturbation,

    DifferentialPrivacy,
}

/// <summary>A kind of file that a training hospital sends in each run of a model.</summary>
/// <param name="Count">The number of such files in one attempt; a run that ends early sends fewer.</param>
/// <param name="Bytes">The size of each; the maximum for sums that are not masked.</param>
internal sealed record Release(RoundKind Kind, long Count, long Bytes, Protection Protection);
