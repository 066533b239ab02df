namespace Lamella.Federation;

/// <summary>The earlier study that a question or protocol names under <c>updates</c>.</summary>
/// <remarks>
/// The key has only the first digits of the hash, because a purge treats the whole hash as a trace. A researcher can leave the key
/// out, so its precautions protect only against accidents.
/// </remarks>
/// <param name="Study">Its whole hash.</param>
/// <param name="Sites">The hospitals that trained or tested its models.</param>
internal sealed record UpdatedStudy(string Study, ImmutableArray<SiteId> Sites)
{
    /// <summary>Finds the study; null if nothing is updated, or the ledger has no such study.</summary>
    public static UpdatedStudy? Find(FederationState state, string? updates)
    {
        if (updates is null)
            return null;
        var study = state.Studies.Values.FirstOrDefault(earlier => Readable.Hash(earlier.Study) == updates);
        if (study is null)
            return null;
        var sites = study.Runs.Select(state.RunOf).SelectMany(run => run.Samples.Keys.Concat(run.Scores.Select(score => score.Site)));
        return new UpdatedStudy(study.Study, [.. sites.Distinct().Order()]);
    }
}
