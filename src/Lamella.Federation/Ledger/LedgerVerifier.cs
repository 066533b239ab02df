namespace Lamella.Federation;

/// <summary>
/// Verifies entries one by one: chain, signatures and the heads that sites have signed. The fold checks the rules. Uses 32 bytes of memory
/// per entry.
/// </summary>
internal sealed class LedgerVerifier
{
    private readonly HashHistory hashes = new();
    private ImmutableSortedDictionary<SiteId, SiteLedgerState> sites = ImmutableSortedDictionary<SiteId, SiteLedgerState>.Empty;
    private ISignatureScheme? scheme;
    private string coordinatorKey = "";
    private long time;

    /// <summary>Gets the last accepted entry.</summary>
    public Head Head { get; private set; } = Head.Empty;

    /// <summary>Gets the scheme of the signatures; null before the first entry.</summary>
    public ISignatureScheme? Scheme => scheme;

    /// <summary>Gets the last statement of each site: its number and the head it saw.</summary>
    public ImmutableSortedDictionary<SiteId, SiteLedgerState> Sites => sites;

    /// <summary>Gets the hash at an index; null beyond the end.</summary>
    public string? GetHashAt(long index) => index == -1 ? LedgerHash.Zero : index >= 0 && index <= Head.Index ? hashes[index] : null;

    /// <exception cref="LedgerFlawException">The entry is invalid.</exception>
    public void VerifyAndAccept(LedgerEntry entry, LedgerEvent e)
    {
        Verify(entry, e);
        Accept(entry, e);
    }

    /// <summary>Verifies an entry without accepting it.</summary>
    /// <exception cref="LedgerFlawException">The entry is invalid.</exception>
    public void Verify(LedgerEntry entry, LedgerEvent e)
    {
        VerifyLink(entry);
        var content = entry.ContentHash;
        VerifyHash(entry, content);
        VerifyOrder(entry, e);
        VerifyCanonicalForm(entry, e);
        VerifySignature(entry, content, KeyOf(entry, e));
    }

    /// <summary>Accepts a verified entry.</summary>
    public void Accept(LedgerEntry entry, LedgerEvent e)
    {
        hashes.Add(entry.Hash);
        Head = entry.ToHead();
        time = entry.Time;
        if (e is LedgerOpened opened)
            (scheme, coordinatorKey) = (SignatureSchemes.Find(opened.Scheme), opened.PublicKey);
        sites = SiteLedgerState.Apply(sites, e);
    }

    /// <summary>Accepts several entries, or none of them.</summary>
    /// <param name="accept">Accepts the entries; if it throws, none is accepted.</param>
    public void AcceptAtomically(Action accept)
    {
        var before = (Head, sites, scheme, coordinatorKey, time);
        try
        {
            accept();
        }
        catch
        {
            (Head, sites, scheme, coordinatorKey, time) = before;
            hashes.Count = Head.Index + 1;
            throw;
        }
    }

    /// <summary>Checks that the entry follows from the previous one.</summary>
    internal void VerifyLink(LedgerEntry entry)
    {
        var due = Head.Index + 1;
        if (entry.Index > due)
            throw Flaw(entry, LedgerFlaw.Missing,
                Text($"entry {entry.Index} follows entry {Head.Index}: {entry.Index - due} entries are missing"));
        if (entry.Index < due)
            throw Flaw(entry, LedgerFlaw.Misplaced, Text($"entry {entry.Index} is where entry {due} should be"));
        if (entry.Previous != Head.Hash)
            throw Flaw(entry, LedgerFlaw.Unlinked, "it does not follow from the previous entry: one of the two was inserted or changed");
    }

    /// <summary>Checks time, signer, statement numbers and heads.</summary>
    internal void VerifyOrder(LedgerEntry entry, LedgerEvent e)
    {
        if (entry.Time < time)
            throw Flaw(entry, LedgerFlaw.TimeGoesBack, "it is older than the previous entry");
        if (entry.Index == 0 && (e is not LedgerOpened opened || SignatureSchemes.Find(opened.Scheme) is null))
            throw Flaw(entry, LedgerFlaw.NotALedger, "the first entry does not open a ledger with a known signature scheme");
        if (entry.Index > 0 && e is LedgerOpened)
            throw Flaw(entry, LedgerFlaw.AgainstTheRules, "a ledger can be opened only once: this would change its scheme or key");
        if (entry.Signer.Site != (e as SiteStatement)?.Site)
            throw Flaw(entry, LedgerFlaw.WrongSigner, $"{entry.Signer} may not add this event");
        if (e is not SiteStatement statement)
            return;

        var voice = sites.GetValueOrDefault(statement.Site);
        if (voice is null || voice.PublicKey.Length == 0)
            throw Flaw(entry, LedgerFlaw.WrongSigner, $"{statement.Site} is not a site of the federation at this point");
        if (statement.Number != voice.Statements + 1)
        {
            throw Flaw(entry, LedgerFlaw.StatementNumber, statement.Number <= voice.Statements
                ? Text($"statement {statement.Number} of {statement.Site} is repeated")
                : Text($"statement {voice.Statements + 1} of {statement.Site} is missing: {statement.Number} follows"));
        }

        if (GetHashAt(statement.Seen.Index) is { } hash && hash == statement.Seen.Hash && statement.Seen.Index >= voice.Seen.Index)
            return;
        throw Flaw(entry, LedgerFlaw.Rewritten, Text(
            $"{statement.Site} signed that it saw entry {statement.Seen.Index} as {Short(statement.Seen.Hash)}, but this copy has {Short(
                GetHashAt(statement.Seen.Index) ?? "none")}: the history was rewritten, or the site was shown a different one"));
    }

    /// <summary>Gets the key that must have signed; the first entry contains its own.</summary>
    internal (ISignatureScheme Scheme, string Key) KeyOf(LedgerEntry entry, LedgerEvent e) => e is LedgerOpened opened && entry.Index == 0
        ? (SignatureSchemes.Find(opened.Scheme)!, opened.PublicKey)
        : (scheme!, entry.Signer.Site is { } site ? sites[site].PublicKey : coordinatorKey);

    /// <summary>Checks the hash first, so that any changed byte is reported as a change.</summary>
    internal static void VerifyHash(LedgerEntry entry, string content)
    {
        if (LedgerHash.OfEntry(entry.Index, entry.Previous, entry.Time, content) != entry.Hash)
            throw Flaw(entry, LedgerFlaw.Changed, "its hash does not match its content: it was changed");
    }

    /// <summary>Checks that the body is in canonical form.</summary>
    internal static void VerifyCanonicalForm(LedgerEntry entry, LedgerEvent e)
    {
        if (!EventEncoding.Encode(e).AsSpan().SequenceEqual(entry.Body.AsSpan()))
            throw Flaw(entry, LedgerFlaw.Unreadable, "its body is not in canonical form");
    }

    /// <summary>Checks the signature.</summary>
    internal static void VerifySignature(LedgerEntry entry, string content, (ISignatureScheme Scheme, string Key) by)
    {
        if (!by.Scheme.Verify(by.Key, Convert.FromHexString(entry.Signer.Site is null ? entry.Hash : content), entry.Signature.AsSpan()))
            throw Flaw(entry, LedgerFlaw.WrongSignature, $"it is not signed with the key of {entry.Signer}");
    }

    private static LedgerFlawException Flaw(LedgerEntry entry, LedgerFlaw flaw, string what) => new(entry.Index, flaw, what);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static string Short(string hash) => Readable.Hash(hash);
}
