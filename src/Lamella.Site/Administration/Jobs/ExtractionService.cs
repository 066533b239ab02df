using static Lamella.Federation.Readable;

namespace Lamella.Site;

/// <summary>Extracts slides of the data folder into a store of the site, for the console.</summary>
internal sealed class ExtractionService(DataFolder data, SiteFolder folder, SitePolicies policies, SiteJobs jobs, TimeProvider time)
{
    /// <summary>Starts an extraction; one into an existing store resumes it.</summary>
    /// <exception cref="LamellaException">The name is invalid, or a choice is not in the data folder.</exception>
    public SiteJob Extract(ExtractionRequest request, string account)
    {
        if (!SiteId.IsValid(request.Store))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid name: '{request.Store}'.",
                "Use lower-case letters, digits and hyphens.");
        var job = new SlidesJob
        {
            Slides = data.Require(request.Slides, choices => choices.Folders),
            Store = Path.Combine(folder.Stores, request.Store),
            Table = request.Table is { } table ? data.Require(table, choices => choices.Tables) : null,
            Contract = request.Contract is { } contract ? data.Require(contract, choices => choices.Contracts) : null,
            Encoders = LamellaHome.Encoders,
            PatientColumn = request.PatientColumn,
            SlideColumn = request.SlideColumn,
            MicronsPerPixel = request.MicronsPerPixel,
            Readers = policies.GetMaxCores(),
            Threads = policies.GetMaxCores(),
        };
        var title = $"Extract the folder '{request.Slides}' as '{request.Store}'";
        return jobs.Start($"store {request.Store}", title, account, async (progress, stop) =>
        {
            var workers = new ConfinedJobs(WorkerSandbox.Detect(), policies.AllowsUnconfinedWork(), null, time);
            var done = (await new SlideExtraction(workers, 1, cluster: null, time) { OnProgress = progress }.ExtractAsync(job,
                stop)).Summary;
            return ($"{Counted(done.Made + done.Kept, "slide")} ready ({done.Made:N0} new), {done.Refused:N0} refused.", null);
        });
    }
}

/// <summary>
/// Requests an extraction. Slides, table and contract are <see cref="DataChoices"/>; what is null is detected or built in.
/// </summary>
/// <param name="Store">The name of the store.</param>
internal sealed record ExtractionRequest(string Slides, string Store, string? Table, string? Contract, string? PatientColumn,
    string? SlideColumn, double? MicronsPerPixel);
