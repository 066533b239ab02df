namespace Lamella.Site;

/// <summary>
/// Guards a site's mask keys. An attempt has one key and one set of patients, and a context masks one file; where the site cannot be sure
/// of that, it ends the attempt. Thread-safe.
/// </summary>
internal sealed class SiteMasks(SiteId site, IMaskStore store)
{
    private readonly Lock gate = new();
    private readonly Dictionary<(string Study, int Sites), (int Attempt, PairMasks Masks)> agreed = [];

    public SiteId Site => site;

    /// <summary>Gets the public key of an attempt; it is stored before it can be offered.</summary>
    internal string CreateKey(string study, int attempt)
    {
        lock (gate)
        {
            var record = store.Read(study, attempt)
                ?? new MaskRecord(attempt, MaskKey.ToSecret(RandomNumberGenerator.GetBytes(DrawSource.SecretBytes)));
            store.Save(study, record);
            using var key = new MaskKey(record.Secret);
            return key.PublicKey;
        }
    }

    /// <summary>Deletes the keys of all other studies.</summary>
    internal void KeepOnly(IReadOnlyCollection<string> studies)
    {
        lock (gate)
        {
            store.KeepOnly(studies);
            foreach (var ended in agreed.Keys.Where(key => !studies.Contains(key.Study)).ToList())
                agreed.Remove(ended);
        }
    }

    /// <summary>Gets the masks of a study's attempt with the sites of a kind of round.</summary>
    /// <param name="data">A hash of the site's data, withdrawals included.</param>
    /// <exception cref="LamellaException">The site cannot continue the attempt (<see cref="ErrorCodes.AttemptEnded"/>).</exception>
    internal PairMasks Open(StudyState study, RoundKind kind, string data)
    {
        lock (gate)
        {
            var attempt = study.Attempt!;
            var record = Require(study, data);
            var sites = study.ListMasking(kind);
            if (agreed.TryGetValue((study.Study, sites.Length), out var known) && known.Attempt == attempt.Number)
                return known.Masks;
            using var key = new MaskKey(record.Secret);
            if (key.PublicKey != attempt.Keys.GetValueOrDefault(site))
                throw Ended(study, "the ledger has another mask key of this site");
            var masks = key.Agree(site, attempt.Keys.Where(partner => sites.Contains(partner.Key)).ToDictionary());
            agreed[(study.Study, sites.Length)] = (attempt.Number, masks);
            return masks;
        }
    }

    /// <summary>Records a masked file before it can be sent.</summary>
    /// <exception cref="LamellaException">Another file may have been sent under this context.</exception>
    internal void Record(StudyState study, RunId run, string data, MaskedFile file)
    {
        lock (gate)
        {
            var record = Require(study, data);
            var last = record.Files.GetValueOrDefault(run.ToText());
            if (last == file)
                return;
            if (last?.Context.Index >= file.Context.Index)
                throw Ended(study, "a repeated round gave another update");
            store.Save(study.Study, record with { Data = data, Files = record.Files.SetItem(run.ToText(), file) });
        }
    }

    /// <summary>Gets whether an update is the last that the site masked for a run in the study's current attempt.</summary>
    internal bool IsCurrent(StudyState study, RunId run, string sha256)
    {
        lock (gate)
            return store.Read(study.Study, study.Attempt!.Number)?.Files.GetValueOrDefault(run.ToText())?.Sha256 == sha256;
    }

    private MaskRecord Require(StudyState study, string data) => store.Read(study.Study, study.Attempt!.Number) switch
    {
        null => throw Ended(study, "its mask key is missing, or was restored from a backup"),
        { Data: { } before } when before != data => throw Ended(study, "its patients have changed"),
        var record => record,
    };

    /// <summary>Gets the error with which the site leaves an attempt.</summary>
    internal static LamellaException Ended(StudyState study, string reason) => new(ErrorCodes.AttemptEnded,
        $"This site leaves attempt {study.Attempt!.Number} of study {study.Protocol.Study}: {reason}. Others do not learn the reason.",
        new NextStep("A new attempt begins by itself. To see whether it needs a new approval", "site status"));
}
