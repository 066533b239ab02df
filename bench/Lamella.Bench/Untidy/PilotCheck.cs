namespace Lamella.Bench;

/// <summary>Runs a pilot's first step on a saved cohort, with only the options that name the outcome.</summary>
internal static class PilotCheck
{
    /// <param name="output">The pilot's folder.</param>
    public static async Task<PilotCheckResult> RunAsync(SavedCohort cohort, string output, CancellationToken cancellation)
    {
        using var folder = new PilotFolder(output);
        using var summary = new StringWriter();
        var slides = new SlidesJob { Slides = cohort.Folder, Store = folder.Store, Encoders = folder.PathOf("encoders") };
        var request = new PilotRequest(NameOutcome(cohort), slides, AddDevice: job => job, Licence: null, IsUnconfined: true);
        try
        {
            await new PilotRun(request, folder, new PilotTerminal(input: null, summary, cancellation), cancellation).CheckAsync();
            var inventory = PlainCsv.Read(folder.PathOf("inventory.csv")).ConvertAll(cells => new InventoryLine(cells));
            return new PilotCheckResult(summary.ToString()) { Inventory = inventory };
        }
        catch (LamellaException fault)
        {
            return new PilotCheckResult(summary.ToString()) { Stop = $"{fault.Fault} {fault.Remedy}" };
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            return new PilotCheckResult(summary.ToString()) { Crash = fault.ToString() };
        }
    }

    private static StudyDraftRequest NameOutcome(SavedCohort cohort)
    {
        var header = cohort.Header;
        var request = TableOptions.None with { Tables = [cohort.Table] };
        if (cohort.Plan.Kind.Task == CohortTask.Binary)
            return request with { Outcome = header.NameOf(TableField.Response) };

        var status = header.NameOf(TableField.Status);
        request = cohort.Plan.Has(UntidyWay.EventAsOutcome) ? request with { Outcome = status } : request with { Event = status };
        if (cohort.Plan.Kind.Task == CohortTask.SurvivalNumbers)
            return request with { Time = header.NameOf(TableField.Time) };

        return request with
        {
            Start = header.NameOf(TableField.Surgery),
            Time = header.NameOf(TableField.Death),
            FurtherTimes = [header.NameOf(TableField.Contact)],
        };
    }
}
