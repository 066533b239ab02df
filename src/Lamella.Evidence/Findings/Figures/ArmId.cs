namespace Lamella.Evidence;

/// <summary>Identifies a model by the way in which it was trained.</summary>
internal readonly record struct ArmId(ArmKind Kind)
{
    /// <summary>Gets the strategy of a federated model, and of those that derive from it.</summary>
    public string? Strategy { get; init; }

    /// <summary>Gets the hospital of an <see cref="ArmKind.OwnModel"/>.</summary>
    public SiteId? Site { get; init; }

    /// <summary>Gets what a program has called an arm of the kind <see cref="ArmKind.Other"/>.</summary>
    public string? Name { get; init; }

    /// <summary>Gets its place in tables.</summary>
    public int Order => Kind switch
    {
        ArmKind.Federated => 0,
        ArmKind.Ensemble => 1,
        ArmKind.Pooled => 3,
        _ => 2,
    };

    public static ArmId Federated(string? strategy) => new(ArmKind.Federated) { Strategy = strategy };

    public static ArmId OwnModel(SiteId site) => new(ArmKind.OwnModel) { Site = site };
}

internal enum ArmKind
{
    /// <summary>The study's model.</summary>
    Federated,

    /// <summary>The mean of the predictions of the hospitals' own models.</summary>
    Ensemble,

    /// <summary>A model of all patients in one place.</summary>
    Pooled,

    /// <summary>Each hospital's own model, on its own patients.</summary>
    OwnModels,

    /// <summary>The own model of one hospital.</summary>
    OwnModel,

    /// <summary>The study's model on clinical data alone.</summary>
    ClinicalModel,

    /// <summary>A local study's regression on the slides alone.</summary>
    SlidesAlone,

    /// <summary>A simulation's regression on the hospital alone.</summary>
    HospitalShortcut,

    /// <summary>A simulation's regression on the number of tiles alone.</summary>
    TileShortcut,

    /// <summary>A simulation's regression on the clinical variables alone.</summary>
    ClinicalShortcut,

    /// <summary>A simulation's model that tells the hospital from the inputs.</summary>
    Signature,

    Other,
}
