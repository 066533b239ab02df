namespace Lamella.Testing;

/// <summary>What an outbox is kept on.</summary>
public abstract class OutboxMedium : Medium
{
    internal abstract IOutbox Open();

    /// <summary>Lets a process die while it saves, so that a part of the new statements is on the medium.</summary>
    internal abstract void CrashDuringSave(IReadOnlyList<SignedStatement> statements);
}
