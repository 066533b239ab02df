namespace Lamella.Cli;

/// <summary>Writes the pages of a pilot as files, where nobody waits for a browser. Those that exist are kept.</summary>
internal static class PilotFiles
{
    public static async Task WriteAsync(PilotStudy pilot, TextWriter output, bool isUnconfined, CancellationToken cancellation)
    {
        var site = pilot.Hospitals[0];
        if (pilot.Store is { } place)
        {
            using var store = SlideStore.OpenForReading(place);
            var page = pilot.Folder.PathOf("slides.html");
            SlideReport.Write(page, store, new SlideReportOptions { IncludesNames = true });
            output.WriteLine($"Slides with their masks: {page}");
        }

        if (pilot.HasHeatmaps)
        {
            await pilot.Explained.WriteAsync(site, pilot.Folder.Heatmaps, isUnconfined, cancellation);
            output.WriteLine($"Heatmaps: {Path.Combine(pilot.Folder.Heatmaps, CasesJob.Page)}");
            if (ModelSummary.DescribeFigures(pilot.Folder.Heatmaps) is { } figures)
                output.WriteLine(figures);
        }
        else
        {
            output.WriteLine("There are no heatmaps, because these features come without their slides. Name these with --slides.");
        }

        if (pilot.HasReview)
            await WriteReviewAsync(pilot, site, output, isUnconfined, cancellation);

        var table = pilot.Primary.Inputs.Clinical.IsEmpty ? "" : " --table TABLE";
        var model = ShellWord.Quote(pilot.Folder.FullName);
        output.WriteLine($"For new patients: ./lamella predict {model} --slides SLIDES{table} --out predictions");
        output.WriteLine($"To test it on another cohort: {pilot.Folder.ValidateCommand}");
        output.WriteLine("To invite other hospitals: docs/guides/researcher/questions.md#from-a-pilot");
        output.WriteLine("To work in the browser, repeat the command with --open.");
    }

    private static async Task WriteReviewAsync(PilotStudy pilot, SiteId site, TextWriter output, bool isUnconfined,
        CancellationToken cancellation)
    {
        var review = new TileReviewFolder(pilot.ReviewOf(site));
        try
        {
            if (!File.Exists(review.Page))
            {
                var job = await pilot.BeginReviewAsync(site, cancellation);
                await ConfinedWorker.RunAsync(job, result => result.Tiles, "patients", isUnconfined, cancellation);
            }
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.CohortEmpty or ErrorCodes.FileMissing)
        {
            output.WriteLine($"There is no tissue review. {fault.Fault}");
            return;
        }

        output.WriteLine($"Tissue review: {review.Page}");
        output.WriteLine($"  Its answers enter the report: ./lamella review-tiles import {ShellWord.Quote(pilot.ReviewOf(site))} FILE");
    }
}
