namespace Lamella.Learning;

/// <summary>
/// A number of training steps from given weights: everything that the result depends on, besides the model and the training settings.
/// </summary>
internal sealed record TrainingJob
{
    /// <summary>Gets the start weights [total count], manifest order.</summary>
    public required ReadOnlyMemory<float> Weights { get; init; }

    /// <summary>Gets the optimiser state to continue with; null: a new one.</summary>
    public OptimiserState? State { get; init; }

    /// <summary>Gets the training patients; the schedule's row numbers are indexes into this list.</summary>
    public required IReadOnlyList<Example> Examples { get; init; }

    /// <summary>
    /// Gets the rows of each mini-batch. Optimiser step t uses mini-batches t*Accumulate to t*Accumulate + Accumulate - 1.
    /// </summary>
    public required IBatchSchedule Schedule { get; init; }

    /// <summary>Gets the number of the first optimiser step, counted from 0 over the whole run.</summary>
    public long FirstStep { get; init; }

    /// <summary>Gets the number of optimiser steps.</summary>
    public required int Steps { get; init; }

    /// <summary>
    /// Gets the number of optimiser steps of the whole run, for a cosine schedule; 0: <see cref="FirstStep"/> + <see cref="Steps"/>.
    /// </summary>
    public long TotalSteps { get; init; }

    /// <summary>Gets the strategy's correction.</summary>
    public LocalCorrection Correction { get; init; } = LocalCorrection.None;

    /// <summary>Gets the run's seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Gets the source of the dropout masks: the site, or an arm.</summary>
    public required DrawSource Draws { get; init; }
}
