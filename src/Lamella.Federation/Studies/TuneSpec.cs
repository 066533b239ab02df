namespace Lamella.Federation;

/// <summary>
/// Settings among which every arm chooses on its own training patients, by inner cross-validation. The protocol's own settings come first;
/// the others follow from simple to complex.
/// </summary>
/// <param name="Folds">Number of inner folds, at least 2.</param>
/// <param name="Settings">The alternatives to the protocol's own settings.</param>
internal sealed record TuneSpec(int Folds, ImmutableArray<TuneSetting> Settings);

/// <summary>An alternative to the settings of a protocol, with the sections that it may change.</summary>
/// <param name="Name">What differs, as the author wrote it.</param>
internal sealed record TuneSetting(string Name, InputSpec Inputs, ModelSpec Model, TrainingSpec Training,
    ImmutableArray<StrategySpec> Strategies, BaselineSpec Baselines)
{
    /// <summary>Gets a protocol with this setting and nothing left to choose.</summary>
    public StudyProtocol ApplyTo(StudyProtocol protocol) => protocol with
    {
        Inputs = Inputs,
        Model = Model,
        Training = Training,
        Strategies = Strategies,
        Baselines = Baselines,
        Tune = null,
    };
}
