namespace Lamella.Site;

/// <summary>
/// Collects the hashes that identify a study's files from the ledger: protocol, models, server states, totals, updates and the site's local
/// models.
/// </summary>
internal sealed class StudyTraces
{
    private readonly Dictionary<string, HashSet<string>> hashes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> ends = new(StringComparer.Ordinal);

    /// <summary>Reads the ledger.</summary>
    /// <param name="ledger">The site's copy.</param>
    public StudyTraces(IEnumerable<LedgerEntry> ledger, SiteId site)
    {
        foreach (var entry in ledger)
            Add(EventEncoding.Decode(entry.Body.AsSpan()), site, entry.Time);
    }

    /// <summary>
    /// Gets when a study ended for the site, milliseconds since 1970 UTC: with its last run, its cancellation, or the site's last answer;
    /// null if it has not.
    /// </summary>
    public long? EndOf(string study) => ends.TryGetValue(study, out var end) ? end : null;

    /// <summary>
    /// Gets the hashes that only this study has, because studies with the same model and seed start with the same weights.
    /// </summary>
    /// <param name="isGone">Gets whether a study was purged; its hashes are ignored.</param>
    public IReadOnlySet<string> Of(string study, Predicate<string> isGone)
    {
        var own = new HashSet<string>(hashes.GetValueOrDefault(study) ?? [], StringComparer.Ordinal);
        foreach (var (other, theirs) in hashes)
        {
            if (other != study && !isGone(other))
                own.ExceptWith(theirs);
        }

        own.Add(study);
        return own;
    }

    private void Add(LedgerEvent e, SiteId site, long time)
    {
        switch (e)
        {
            case StudyProposed x:
                // A test of a finished model names that model in its protocol, and so in each of its jobs.
                Name(x.Study, ProtocolEncoding.DecodeExactly<StudyProtocol>(x.Protocol)?.Start?.Origin ?? "");
                break;
            case StudyCancelled x:
                End(x.Study, time);
                break;
            case StudyRefused x when x.Site == site:
                End(x.Study, time);
                break;
            case ApprovalRevoked x when x.Site == site:
                End(x.Study, time);
                break;
            case SiteRemoved x when x.Site == site:
                foreach (var study in hashes.Keys.Where(s => !ends.ContainsKey(s)).ToList())
                    End(study, time);
                break;
            case RunOpened x:
                Name(x.Run, [x.Model, .. x.ServerState]);
                break;
            case RoundOpened x:
                Name(x.Run, [x.Model, .. x.ServerState]);
                break;
            case UpdateSubmitted x:
                Name(x.Run, [x.Base, x.Update]);
                break;
            case RoundAggregated x:
                Name(x.Run, [x.Model, .. x.ServerState, x.Aggregates ?? ""]);
                break;
            case RunEnded x:
                Name(x.Run, [x.Model]);
                End(x.Run.ProtocolSha256, time);
                break;
            case OwnModelSent x:
                Name(x.Run, [x.File]);
                break;
            case ModelScored x when x.Site == site:
                Name(x.Run, [x.Model]);
                End(x.Run.ProtocolSha256, time);
                break;
        }
    }

    private void End(string study, long time) => ends[study] = time;

    private void Name(RunId run, IEnumerable<string> blobs) => Name(run.ProtocolSha256, blobs);

    private void Name(string study, params IEnumerable<string> blobs)
    {
        if (!hashes.TryGetValue(study, out var known))
            hashes[study] = known = new HashSet<string>(StringComparer.Ordinal) { study };
        known.UnionWith(blobs.Where(b => b.Length > 0));
    }
}
