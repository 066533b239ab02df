namespace Lamella.Federation;

/// <summary>An arm's scores under one seed.</summary>
/// <param name="Patients">Key of each patient, unique in the study, e.g. site and id.</param>
/// <param name="Scored">Their outcomes and scores, in the same order.</param>
internal sealed record SeedScores(ImmutableArray<string> Patients, ScoredPatients Scored);

/// <summary>Two arms' scores of the same patients under one seed.</summary>
/// <param name="Patients">Key of each patient, unique in the study, e.g. site and id.</param>
/// <param name="First">Scores of the first arm.</param>
/// <param name="Second">Scores of the second arm, same patients in the same order.</param>
internal sealed record PairedScores(ImmutableArray<string> Patients, ScoredPatients First, ScoredPatients Second)
{
    /// <summary>Joins the runs that test one fold each to complete cross-validations; other splits stay as they are.</summary>
    public static SortedDictionary<ulong, PairedScores> JoinFolds(SplitSpec split, IReadOnlyDictionary<ulong, PairedScores> runs) =>
        new(runs.OrderBy(r => r.Key).GroupBy(r => split.RepetitionOf(r.Key), r => r.Value).ToDictionary(r => r.Key, r =>
            new PairedScores([.. r.SelectMany(f => f.Patients)], ScoredPatients.Join([.. r.Select(f => f.First)]),
                ScoredPatients.Join([.. r.Select(f => f.Second)]))));
}
