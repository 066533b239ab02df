namespace Lamella.Federation;

/// <summary>An arm's scores under one seed.</summary>
/// <param name="Patients">Key of each patient, unique in the study, e.g. site and id.</param>
/// <param name="Scored">Their outcomes and scores, in the same order.</param>
internal sealed record SeedScores(ImmutableArray<string> Patients, ScoredPatients Scored);

/// <summary>Two arms' scores of the same patients under one seed.</summary>
/// <param name="Patients">Key of each patient, unique in the study, e.g. site and id.</param>
/// <param name="First">Scores of the first arm.</param>
/// <param name="Second">Scores of the second arm, same patients in the same order.</param>
internal sealed record PairedScores(ImmutableArray<string> Patients, ScoredPatients First, ScoredPatients Second);
