namespace Lamella.Federation;

/// <summary>What a study does with a slide.</summary>
internal enum SlideUse
{
    Used,

    /// <summary>Its row fails a criterion of the protocol, or the map's filter.</summary>
    NotSelected,

    OtherStain,

    /// <summary>Another slide has the same features.</summary>
    Copy,

    /// <summary>Its patient is not in the study.</summary>
    PatientExcluded,

    /// <summary>A pathologist has excluded it.</summary>
    ExcludedByHand,

    /// <summary>Its features are empty, damaged or constant.</summary>
    Unusable,
}
