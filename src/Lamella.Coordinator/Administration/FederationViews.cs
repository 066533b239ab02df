using System.Runtime.CompilerServices;

namespace Lamella.Coordinator;

/// <summary>Describes the current state of the federation and its studies.</summary>
/// <param name="enrolment">Knows which sites are invited, and which wait for admission.</param>
/// <param name="health">Checks the coordinator's health.</param>
internal sealed class FederationViews(CoordinatorHost host, EnrolmentHandler enrolment, SiteConnections connections,
    CoordinatorHealth health, CoordinatorSettings settings, RoundHistory history, TimeProvider time)
{
    /// <summary>Time between two checks whether a watched study has changed.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How long to wait for missing scores after the last change. A site that cannot score shows the reason only in its own status.
    /// </summary>
    public static readonly TimeSpan ScoringPatience = TimeSpan.FromMinutes(2);

    /// <summary>Finds a study by its short name, its hash, or the first digits of the hash.</summary>
    /// <exception cref="LamellaException">No study matches, or several do.</exception>
    public static StudyState Find(FederationState state, string name) => state.Studies[StudyNames.Find(
        state.Studies.Values.Select(state.NameOf), name, $"Unknown study: '{name}'.",
        "List the studies: ./lamella coordinator status FOLDER")];

    public async Task<FederationView> ShowAsync()
    {
        var (paused, studies) = await host.AskAsync(
            c => (c.Paused, ViewsOf(c, c.State.Studies.Values.OrderBy(s => s.Study, StringComparer.Ordinal))));
        var (state, connected) = (host.State, connections.Connected);
        return new FederationView(
            settings.Federation,
            settings.PublicAddress,
            state.CoordinatorKey,
            state.Head.Index + 1,
            await health.CheckAsync(),
            [.. state.Sites.Values.Select(s => new SiteView(s.Site.Value, enrolment.WordsOf(s.PublicKey), connected.Contains(s.Site),
                s.SuspicionReason, s.RemovalReason, connections.GetRefusal(s.Site)))],
            enrolment.Invited(),
            [.. ListUnadmitted().Select(site => site.Value)],
            studies)
        {
            Paused = paused is null ? null : $"{paused.Code}: {paused.Fault}",
        };
    }

    /// <exception cref="LamellaException">There is no such study.</exception>
    public Task<StudyView> ShowStudyAsync(string study) => host.AskAsync(c => ViewsOf(c, [Find(c.State, study)])[0]);

    /// <exception cref="LamellaException">There is no such study.</exception>
    public Task<StudyProgress> ShowProgressAsync(string study) =>
        host.AskAsync(c => history.Describe(c.State, ViewsOf(c, [Find(c.State, study)])[0], time.GetUtcNow().ToUnixTimeMilliseconds()));

    /// <summary>Lists the studies in their last versions, the oldest first.</summary>
    public Task<List<ListedStudy>> ListStudiesAsync() => host.AskAsync(coordinator =>
    {
        var state = coordinator.State;
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        var current = state.Studies.Values.Where(study => study.Cancellation is null || state.FindNextVersion(study) is null);
        var views = ViewsOf(coordinator, current.OrderBy(study => study.ProposedAt));
        return views.ConvertAll(view => ListedStudy.Of(state.Studies[view.Study], history.Describe(state, view, now)));
    });

    /// <summary>Gets the newest entries before an index; an empty study or site selects all.</summary>
    public Task<LedgerExcerpt> SearchLedgerAsync(string study, string site, long before) => LedgerExcerpt.FindAsync(host.ReadLedgerAsync,
        Math.Min(before, host.State.Head.Index + 1), study.Length > 0 ? study : null, site.Length > 0 ? site : null);

    /// <exception cref="LamellaException">There is no such study.</exception>
    public StudyProposal ShowProposal(string study)
    {
        var state = host.State;
        var found = Find(state, study);
        return new StudyProposal(found.Study, found.Proposal.Protocol, found.Proposal.Purpose, [.. found.Proposal.Metrics],
            found.Proposal.ProposedBy, state.Federation, state.StatusOf(found))
        {
            Version = StudyVersion.Of(state, found, reader: null),
        };
    }

    /// <summary>Watches a study until its runs have ended and are scored; returns a line of JSON after each change.</summary>
    /// <exception cref="LamellaException">There is no such study.</exception>
    public async IAsyncEnumerable<string> FollowStudyAsync(string study, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var (last, changed) = ("", time.GetTimestamp());
        while (true)
        {
            var view = await ShowStudyAsync(study);
            var line = JsonSerializer.Serialize(view, LocalJson.Options);
            if (line != last)
            {
                (last, changed) = (line, time.GetTimestamp());
                yield return line;
            }

            if (view.IsOver && (view.IsScored || time.GetElapsedTime(changed) > ScoringPatience))
                yield break;
            await Task.Delay(Interval, time, cancellation);
        }
    }

    private List<SiteId> ListUnadmitted() => [.. enrolment.Waiting().Select(w => w.Site)];

    private List<StudyView> ViewsOf(FederationCoordinator coordinator, IEnumerable<StudyState> studies)
    {
        var views = new StudyViewFactory(coordinator.State, connections.Connected, coordinator.WorkInProgress, coordinator.StuckRuns,
            ListUnadmitted(), time.GetUtcNow().ToUnixTimeMilliseconds());
        var isPaused = coordinator.Paused is not null;
        return [.. studies.Select(views.Of).Select(view => isPaused && !view.IsOver ? view with { IsBlocked = true } : view)];
    }
}
