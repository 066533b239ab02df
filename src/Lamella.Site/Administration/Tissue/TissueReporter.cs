using Microsoft.Extensions.Hosting;

namespace Lamella.Site;

/// <summary>
/// Tells the coordinator whom each tissue review waits for, or that the hospital cannot answer. The viewer, the policy and other studies
/// all change that, so it looks at short intervals.
/// </summary>
internal sealed class TissueReporter(SiteHost host, SiteIdentity identity, SiteFolder folder, CohortService cohorts, TimeProvider time)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    /// <summary>A coordinator rejects a report that another hospital cannot read, so each is made only once.</summary>
    private readonly Dictionary<string, TissueTurn> reported = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
                await LookAsync(stoppingToken);
        }
        catch (OperationCanceledException)
        {
            // The site is stopping.
        }
    }

    private async Task LookAsync(CancellationToken cancellation)
    {
        try
        {
            foreach (var study in await host.RunAsync(Report))
                await new ReviewPatients(folder, identity.Site).RecordTestedAsync(study, cohorts, cancellation);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            host.Faults.Report(SiteFaults.Program, fault);
            await Task.Delay(TimeSpan.FromMinutes(1), time, cancellation);
        }
    }

    /// <returns>The studies whose patients a worker has yet to name.</returns>
    private List<StudyState> Report(SiteAgent agent)
    {
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        var canReport = agent.StopReason is null;
        List<StudyState> unknown = [];
        foreach (var study in agent.View.Studies.Values.Where(study => TileReviewRules.IsDue(agent.View, study, identity.Site, now)))
        {
            var stage = TissueTask.Of(agent, study, folder, identity.Site)?.Stage;
            if (stage == TissueStage.Checking)
                unknown.Add(study);
            if (!canReport || FindTurn(study, stage) is not { } turn || (reported.TryGetValue(study.Study, out var last) && last == turn))
                continue;

            agent.ReportTissue(study.Study, turn);
            reported[study.Study] = turn;
        }

        return unknown;
    }

    private TissueTurn? FindTurn(StudyState study, TissueStage? stage) => stage switch
    {
        TissueStage.Naming => TissueTurn.Naming,
        TissueStage.Signing => TissueTurn.Signing,
        TissueStage.Blocked or TissueStage.Failed => TissueTurn.Refused,
        null when new PurgeRecords(folder).Contains(study.Study) => TissueTurn.Refused,
        _ => null,
    };
}
