namespace Lamella.Pathology;

/// <summary>Tells before training that a site has too few test patients for results.</summary>
internal static class WithheldNote
{
    /// <summary>Gets the note; null if the site's results may be shown.</summary>
    /// <param name="protocol">The study.</param>
    /// <param name="split">How the site's patients are split; null if it only tests.</param>
    /// <param name="test">The test patients of one run.</param>
    /// <param name="all">All patients of the site, whom a cross-validation tests in turn.</param>
    public static string? Of(StudyProtocol protocol, SplitSpec? split, ImmutableArray<CohortPatient> test,
        ImmutableArray<CohortPatient> all)
    {
        const string Withheld = "All results of this site will be withheld";

        if (!protocol.Plan.Recipe.NeedsOwnScores(trains: split is not null))
            return null;
        if (split is not FoldSplit folds)
            return test.IsEmpty || GetReason(protocol, test) is not { } reason ? null
                : $"{Withheld}: there are {reason} in the test set. " + (GetReason(protocol, all) is null
                    ? "It trains all the same. For results instead of training, let it test all its patients: role: external."
                    : "Only more patients help.");
        if (GetReason(protocol, all) is { } together)
            return $"{Withheld}: there are {together} in all folds together. Use more patients.";

        // Folds are stratified, so each class is smallest in a fold that gets its share rounded down.
        var smallest = all.GroupBy(p => protocol.Task is RegressionTask ? 0 : p.OutcomeValue)
            .SelectMany(g => g.Take(g.Count() / folds.Folds));
        return GetReason(protocol, [.. smallest]) is not { } inFold ? null
            : $"A fold has {inFold}. A simulation joins the folds and reports this site. Between hospitals, the site withholds the "
                + $"results of such folds: use {(folds.Folds > 2 ? "fewer folds, or " : "")}more patients.";
    }

    private static string? GetReason(StudyProtocol protocol, ImmutableArray<CohortPatient> patients) => MinimumCell.GetSuppressionReason(
        protocol.Task,
        new ScoredPatients([.. patients.Select(p => p.OutcomeValue)], new float[patients.Length * protocol.Task.Outputs],
            protocol.Task.Outputs),
        protocol.Reporting.MinimumCell);
}
