namespace Lamella.Federation;

/// <summary>Recognises training that has diverged at most hospitals, which is the protocol's fault and not that of one of them.</summary>
internal static class Divergence
{
    /// <summary>Gets the end of a run in whose round most sites have diverged; null if they have not.</summary>
    public static FailRun? Find(StudyState study, RunState run)
    {
        var sites = run.CurrentRound!.Sites.Values.ToList();
        var count = sites.Count(s =>
            s.Stage == SiteStage.Excluded && study.Failures.GetValueOrDefault(s.Site) == ErrorCodes.TrainingDiverged);
        if (count < 2 || count * 2 <= sites.Count)
            return null;

        // The size of a gradient depends on the units of the table.
        var hasGradients = study.Plan[run.Run.Strategy].IsRegression;
        return new FailRun(
            $"{ErrorCodes.TrainingDiverged}: Training diverged at {count} of {sites.Count} hospitals by round {run.CurrentRound.Round}. "
            + "Propose the study again with "
            + (hasGradients ? "inputs.standardise: declared." : "a lower training.optimiser.learningRate."));
    }
}
