namespace Lamella.Site;

/// <summary>Says whether the last roll call covers a member's signing key.</summary>
internal enum KeyStatus
{
    /// <summary>The member was not in the last roll call, or there was none.</summary>
    NotConfirmed,

    /// <summary>The member has the confirmed key.</summary>
    Confirmed,

    /// <summary>The member had another key at the last roll call.</summary>
    KeyChanged,
}
