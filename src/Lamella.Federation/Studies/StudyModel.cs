namespace Lamella.Federation;

/// <summary>The inputs of a study that one of its models reads.</summary>
public enum ModelInputs
{
    /// <summary>All that the study has.</summary>
    All,

    /// <summary>Only the clinical variables.</summary>
    Clinical,

    /// <summary>Only the bags.</summary>
    Bags,
}

/// <summary>
/// One of several models of a study. It is trained by the strategy of the same name, and tested on the same patients as the others.
/// </summary>
public sealed record StudyModel
{
    public required string Name { get; init; }

    /// <summary>Gets which of the study's inputs it reads.</summary>
    public ModelInputs Reads { get; init; }

    /// <summary>Gets the statistics that pool a patient's tiles to one row; null: the head gets the tiles.</summary>
    public ImmutableArray<TileStatistic>? Pool { get; init; }

    /// <summary>Gets how bags and clinical variables are combined.</summary>
    public Fusion Fusion { get; init; }

    /// <summary>Gets the head.</summary>
    public required ModelSpec Model { get; init; }

    /// <summary>Gets rounds, batches and optimiser.</summary>
    public required TrainingSpec Training { get; init; }

    /// <summary>Gets its part of a study's inputs.</summary>
    internal InputSpec Select(InputSpec all) => (Reads == ModelInputs.Bags ? new InputSpec() : all) with
    {
        Bags = Reads == ModelInputs.Clinical || all.Bags is null ? null : all.Bags with { Pool = Pool },
        Fusion = Fusion,
    };
}
