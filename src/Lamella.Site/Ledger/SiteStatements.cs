namespace Lamella.Site;

/// <summary>Signs the site's statements and stores them until they are in the ledger.</summary>
internal sealed class SiteStatements(SiteAgentDependencies setup, LedgerCopy copy)
{
    private ImmutableList<SignedStatement> unsent = [.. setup.Outbox.Load()];
    private FederationState? view;

    /// <summary>Gets the state of the federation, as if the unsent statements were already in the ledger.</summary>
    public FederationState View => view ??= unsent.Aggregate(copy.State, ApplyUnsent);

    /// <summary>Gets the statements that are not in the ledger yet, in their order.</summary>
    public ImmutableList<SignedStatement> Unsent => unsent;

    /// <summary>Gets the coordinator's last rejection, until the site makes another statement of the same kind; null for none.</summary>
    public LamellaException? LastRejection { get; private set; }

    /// <summary>Gets the statement of <see cref="LastRejection"/>.</summary>
    public SiteStatement? Rejected { get; private set; }

    /// <summary>Updates the view after a change of the ledger.</summary>
    public void Refresh() => view = null;

    /// <summary>Signs and stores a statement, unless the ledger would reject it.</summary>
    /// <returns>The reason why the ledger would reject it; null on success.</returns>
    public string? Append(Func<long, Head, SiteStatement> make)
    {
        var statement = make((View.Sites.GetValueOrDefault(setup.Site)?.StatementCount ?? 0) + 1, copy.State.Head);
        _ = View.Apply(statement, View.Time, View.Head);
        if (StatementRules.GetRejectionReason(View, statement) is { } refusal)
            return refusal;

        // The statement names the head, which must survive a crash.
        copy.Commit();
        // A4 sign and store
        Save(unsent.Add(SignedStatement.Sign(statement, setup.Signer)));
        var settlesRequest = Rejected is ChangeRequested && statement is StudyApproved or StudyRefused;
        if (settlesRequest || Rejected?.GetType() == statement.GetType())
        {
            Rejected = null;
            LastRejection = null;
        }

        return null;
    }

    /// <summary>Remembers that the coordinator rejected a statement, so that people learn of it.</summary>
    public void RecordRejection(SiteStatement statement, string reason)
    {
        Rejected = statement;
        LastRejection = new LamellaException(ErrorCodes.StatementInvalid,
            $"The coordinator rejected a statement of this site ({EventDescriber.Of(statement)}): {new LogText(reason)}.",
            "Repeat it. If it is rejected again, ask the coordinator's administrator.");
    }

    /// <summary>Removes statements, and renumbers the others.</summary>
    public IReadOnlyList<SignedStatement> Remove(Predicate<SignedStatement> isRemoved)
    {
        var removed = unsent.FindAll(isRemoved);
        if (removed.IsEmpty)
            return [];
        var first = unsent[0].Statement.Number;
        Save([.. unsent.RemoveAll(isRemoved).Select(
            (s, i) => s.Statement.Number == first + i ? s : SignedStatement.Sign(s.Statement with { Number = first + i }, setup.Signer))]);
        return removed;
    }

    /// <summary>
    /// Removes statements that are in the ledger. If the site was restored from a backup, the ledger may contain statements that it has
    /// forgotten; unsent ones are then renumbered after them.
    /// </summary>
    public void DropAccepted()
    {
        var said = copy.State.Sites.GetValueOrDefault(setup.Site)?.StatementCount ?? 0;
        if (unsent.Count == 0 || unsent[0].Statement.Number > said)
            return;
        var accepted = copy.ContentsOf(setup.Site, unsent[0].Statement.Seen.Index + 1);
        var left = unsent.Where(s => !accepted.Contains(LedgerHash.OfContent(Signer.Of(setup.Site), s.Body.AsSpan()))).ToList();

        // Signed again, a statement names the current head, which must survive a crash: a forgotten statement may have named a later head
        // than this copy had.
        if (left.Exists(s => s.Statement.Number <= said))
            copy.Commit();

        // Not stored: after a restart, the same rule removes them again, and the next statement replaces the file.
        unsent = [.. left.Select((s, i) => s.Statement.Number == said + i + 1 ? s
            : SignedStatement.Sign(s.Statement with { Number = said + i + 1, Seen = copy.State.Head }, setup.Signer))];
        view = null;
    }

    /// <summary>Stores only the statements that are not in the ledger yet.</summary>
    public void Compact()
    {
        DropAccepted();
        Save(unsent);
    }

    private void Save(ImmutableList<SignedStatement> statements)
    {
        setup.Outbox.Save(statements);
        unsent = statements;
        view = null;
    }

    /// <summary>Applies an unsent statement, unless the coordinator would reject it.</summary>
    private static FederationState ApplyUnsent(FederationState state, SignedStatement said)
    {
        try
        {
            return state.Apply(said.Statement, state.Time, state.Head);
        }
        catch (LamellaException)
        {
            return state;
        }
    }
}
