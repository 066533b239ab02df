namespace Lamella.Federation;

/// <summary>When hospitals fill in a tally. Otherwise its cells are 0, without noise.</summary>
internal enum TallyUse
{
    Always,

    /// <summary>In a group whose totals are not exact.</summary>
    WithNoise,

    /// <summary>In a group whose totals are exact.</summary>
    Exact,

    /// <summary>In such a group, for the primary model alone.</summary>
    ExactOutcomes,

    /// <summary>Wherever <see cref="ExactOutcomes"/> does not apply.</summary>
    NoisyOutcomes,
}
