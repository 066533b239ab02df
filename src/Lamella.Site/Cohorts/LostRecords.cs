namespace Lamella.Site;

/// <summary>
/// Finds what the ledger knows of a hospital and its folder does not, because the folder is new or comes from an old backup. The
/// <see cref="PrivacyBudget"/> books such work by itself; withdrawals, releases and splits cannot be read from the ledger.
/// </summary>
/// <remarks>The coordinator keeps no withdrawals, because even encrypted ones would show when a patient has left.</remarks>
internal sealed class LostRecords(SiteFolder folder, SiteId site)
{
    /// <summary>The figures that must rest on patients whom the model has not seen.</summary>
    public static readonly ImmutableArray<string> TestFigures =
        [SiteMetrics.TestMetrics, SiteMetrics.Analyses, SiteMetrics.TileCounts];

    private string ConfirmationFile => Path.Combine(folder.FullName, "withdrawals-confirmed.json");

    /// <summary>Gets the warning for a folder that lacks the hospital's past.</summary>
    public LamellaException Describe() => new(ErrorCodes.RecordsMissing,
        $"This folder lacks earlier records of {site}, so patients who have withdrawn consent may be included again.",
        new NextStep(
            "Restore the earlier folder (docs/guides/administrator/moves.md). If it is lost, exclude these patients again, check the "
                + "policy, and confirm",
            "site confirm-withdrawals", $"{ShellWord.Quote(folder.FullName)} --by NAME"));

    /// <summary>Gets that warning until a person has confirmed the withdrawals; null otherwise.</summary>
    public LamellaException? FindWarning(FederationState view) => FindGaps(view).ToList() is [_, ..] gaps
        && gaps.Except(JsonFile.Read<Confirmation>(ConfirmationFile)?.Gaps ?? []).Any() ? Describe() : null;

    /// <summary>Records that a person has entered the withdrawals again.</summary>
    public void Confirm(FederationState view, string person, DateTimeOffset now) =>
        JsonFile.Replace(ConfirmationFile, new Confirmation(person, now, [.. FindGaps(view)]));

    /// <summary>Remembers a study's lost split, before further work for it leaves new records.</summary>
    public void RememberLostSplit(StudyState study) => DurableFile.ReplaceText(MarkOf(study), "");

    /// <summary>Gets whether a model of a study has learned from patients whom this folder may draw as test patients.</summary>
    public bool HasLostSplit(FederationState view, StudyState study) => study.Protocol.Split is not ColumnSplit && IsForgotten(view, study)
        && study.Runs.Select(view.RunOf).Any(run => run.Samples.ContainsKey(site) && !StartsAgain(run));

    /// <summary>Throws if a study needs sums, and the register of those that have left is lost.</summary>
    public void RequireSumsKnown(FederationState view, StudyState study)
    {
        bool HasSummed(StudyState any) => any.Protocol.NeedsSums && HasTrained(view, any);
        var needsSums = study.Runs.Select(view.RunOf).Any(run => study.Protocol.ForModel(run.Run.Strategy).NeedsSums
            && run.Phase != RunPhase.Ended && (run.Aggregates is null || StartsAgain(run)));
        if (needsSums && !new ReleaseRegister(folder).HasSums && view.Studies.Values.Any(HasSummed) && FindGaps(view).Any())
            throw RegisterLost("sums over its patients", "ask the researcher to propose the study with 'standardise: declared' in inputs "
                + "and 'standardise: site' in inputs.bags, which need no sums");
    }

    /// <summary>Throws if counts of tissue have left, and their register is lost.</summary>
    public void RequireTissueKnown(FederationState view)
    {
        if (view.Studies.Values.Any(s => s.TileReviews.ContainsKey(site)) && !new ReleaseRegister(folder).HasTissue && FindGaps(view).Any())
            throw RegisterLost("counts of tissue", "this hospital can send no further counts");
    }

    /// <summary>Gets whether a run returns to its first model in a new attempt, as a masked regression does.</summary>
    private static bool StartsAgain(RunState run) => run is { Phase: not RunPhase.Ended, Masks.FirstFiles.IsEmpty: false };

    private static LamellaException RegisterLost(string what, string otherwise) => new(ErrorCodes.SumsReleased,
        $"This hospital has released {what} before, and this folder does not know whose. Further ones could reveal single patients.",
        $"Restore the earlier folder with its releases.json (docs/guides/administrator/moves.md). If it is lost, {otherwise}.");

    /// <summary>Lists the hospital's keys that this folder never had, and the studies that it has forgotten.</summary>
    private IEnumerable<string> FindGaps(FederationState view)
    {
        for (var earlier = view.Sites.GetValueOrDefault(site)?.Replaced; earlier is not null; earlier = earlier.Replaced)
        {
            if (!SiteIdentity.KeysOf(folder.Identity).Contains(earlier.PublicKey))
                yield return earlier.PublicKey;
        }

        foreach (var study in view.Studies.Values.Where(study => IsForgotten(view, study)))
            yield return study.Study;
    }

    private bool IsForgotten(FederationState view, StudyState study) => HasTrained(view, study)
        && (File.Exists(MarkOf(study))
            || !(new UpdateOrigins(folder).Contains(study.Study) || new PurgeRecords(folder).Contains(study.Study)));

    private bool HasTrained(FederationState view, StudyState study) => study.Runs.Any(run => view.RunOf(run).Samples.ContainsKey(site));

    private string MarkOf(StudyState study) => Path.Combine(folder.Studies, study.Study + ".forgotten");

    private sealed record Confirmation(string By, DateTimeOffset At, ImmutableArray<string> Gaps);
}
