namespace Lamella.Evidence;

/// <summary>The answer to whether the federated model is better for hospitals' patients than their own models.</summary>
public enum VerdictKind
{
    /// <summary>The interval of the difference is above 0.</summary>
    Better,

    /// <summary>The interval is below 0.</summary>
    Worse,

    /// <summary>The interval includes 0, and lies above minus the margin of the protocol.</summary>
    NotInferior,

    /// <summary>The interval includes 0, the training is unfinished, or the federated model may be no better than chance.</summary>
    NotShown,

    /// <summary>The difference is unknown: a model is missing, or its results are undefined or withheld.</summary>
    Unknown,

    /// <summary>The interval lies within the margin of the protocol, on both sides. Only a rival column gets this verdict.</summary>
    Equivalent,
}
