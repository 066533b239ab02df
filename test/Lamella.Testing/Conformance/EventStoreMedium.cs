namespace Lamella.Testing;

/// <summary>What an event store is kept on.</summary>
public abstract class EventStoreMedium : Medium
{
    internal abstract IEventStore Open();

    /// <summary>In how many ways an append can be torn.</summary>
    public abstract int CrashPointCount { get; }

    /// <summary>Does an append in the middle of which the process dies, so that a part of it is on the medium.</summary>
    /// <param name="way">From 0 to <see cref="CrashPointCount"/>, exclusively.</param>
    public abstract void CrashDuringAppend(int way, Action append);
}
