namespace Lamella.Evidence;

/// <summary>What a hospital's other studies and its last roll call mean for a study, when the dossier is written.</summary>
/// <param name="SpentEpsilon">The highest epsilon that studies with differential privacy have spent of any of its patients.</param>
/// <param name="StudiesWithoutNoise">The other studies for which it has trained without differential privacy, by short name.</param>
/// <param name="EarlierAttempts">An upper bound of its attempts in studies without noise on an outcome of this name.</param>
/// <param name="UnconfirmedSites">The other training sites whose signing keys no roll call has confirmed.</param>
internal sealed record DossierHistory(double SpentEpsilon, ImmutableArray<string> StudiesWithoutNoise, int EarlierAttempts,
    ImmutableArray<string> UnconfirmedSites);
