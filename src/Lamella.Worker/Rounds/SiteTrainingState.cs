namespace Lamella.Worker;

/// <summary>A site's state between rounds, committed together with its update.</summary>
/// <param name="Step">Training steps taken so far.</param>
/// <param name="Control">Scaffold's control variate; empty for other strategies.</param>
/// <param name="Optimiser">The optimiser's state; null unless the protocol keeps it.</param>
internal sealed record SiteTrainingState(long Step, float[] Control, OptimiserState? Optimiser);
