namespace Lamella.Evidence;

/// <summary>Says when a study sends a field.</summary>
internal static class FieldUse
{
    /// <summary>Always sent.</summary>
    public const string Always = "always";

    /// <summary>The study asks for it; the hospital can approve the study without it.</summary>
    public const string Requested = "asked for";

    /// <summary>The study asks for it, and it leaves only as a part of the masked update.</summary>
    public const string Masked = "only in the masked sum";

    /// <summary>The study runs without it.</summary>
    public const string IfChosen = "only if the steward chooses it";

    /// <summary>The study does not ask for it.</summary>
    public const string NotAsked = "not asked for";

    /// <summary>The hospital's policy withholds it.</summary>
    public const string BlockedByPolicy = "withheld by this hospital's policy";

    /// <summary>Sent only if the hospital's policy allows it.</summary>
    public const string ByPolicy = "only if the hospital's policy allows it";
}
