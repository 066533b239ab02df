namespace Lamella.Site;

/// <summary>Stores signed statements that are not in the ledger yet; they survive a crash.</summary>
internal interface IOutbox
{
    /// <summary>Gets the statements, oldest first.</summary>
    IReadOnlyList<SignedStatement> Load();

    /// <summary>Replaces all statements, durably; if it throws, nothing has changed.</summary>
    void Save(IReadOnlyList<SignedStatement> statements);
}
