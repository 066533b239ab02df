namespace Lamella.Worker;

/// <summary>Weight decay is public, so an attacker removes it from an update first.</summary>
internal static class KnownDecay
{
    /// <summary>Gets the share of a weight that the decay leaves after a job, early in a run.</summary>
    public static double GetKeptShare(OptimiserSpec spec, TrainingJob job)
    {
        // Adam mixes the decay with the gradient.
        if (spec.Kind == OptimiserKind.Adam)
            return 1;
        var kept = 1.0;
        for (var done = 0; done < job.Steps; done++)
            kept *= 1 - (spec.LearningRate * spec.GetDecay(job.FirstStep + done, job.TotalSteps));
        return kept;
    }
}
