namespace Lamella.Federation;

/// <summary>What a first pass measures.</summary>
internal enum UpdateMeasures
{
    /// <summary>No first pass.</summary>
    None,

    /// <summary>Euclidean norms: one slice at a time.</summary>
    Norms,

    /// <summary>Squared distances of all pairs: a slice of every site at once.</summary>
    Distances,
}
