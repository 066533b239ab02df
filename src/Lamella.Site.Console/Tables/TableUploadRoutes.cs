using Microsoft.AspNetCore.Mvc;

namespace Lamella.Site.Console;

/// <summary>Passes a steward's corrected table to the site, and leads to the matching of its columns.</summary>
internal static class TableUploadRoutes
{
    private const string OfQuestion = "/questions/{question}/table", OfStudy = "/studies/{study}/table";

    public static string RouteOf(HttpContext call) => SlidesRoutes.SubjectOf(call).Kind == SlidesSubject.Questions ? OfQuestion : OfStudy;

    public static void MapTableUploads(this WebApplication app)
    {
        // The form stays in memory, so that no row reaches the console's temporary folder.
        var stewards = app.MapGroup("").Allow(SiteConsole.Steward).WithMetadata(new RequestSizeLimitAttribute(UploadedTables.MaxBytes))
            .WithFormOptions(memoryBufferThreshold: UploadedTables.MaxBytes);
        stewards.MapAct<QuestionPage>(OfQuestion, "Upload a table for question {question}", UploadAsync);
        stewards.MapAct<StudyPage>(OfStudy, "Upload a table for study {study}", UploadAsync);
    }

    private static async Task<Done> UploadAsync(Act act)
    {
        var file = act.Form.Files["file"] ?? throw new LamellaException(ErrorCodes.UsageWrong, "No file is chosen.", "Choose your table.");
        using var content = new MemoryStream();
        await file.CopyToAsync(content);
        var name = await act.Client.UploadTableAsync(new(Path.GetExtension(file.FileName), content.ToArray()), CancellationToken.None);

        var slides = await act.Client.GetSlidesAsync(SlidesRoutes.SubjectOf(act.Call), CancellationToken.None);
        var bags = act.Find("bags") ?? slides.Suggested;
        var page = SlidesRoutes.AddressOf(act.Call);

        // Where the slides are yet to be chosen, the page of the question or study has that choice.
        var isReady = bags is not null || (slides.Extraction is null && slides.Bags.Count == 0);
        var next = isReady ? $"{page}/map{QueryString.Create("table", name).Add("bags", bags ?? "")}" : page;
        return new Done(next, $"The table stays at this hospital, as {name}.");
    }
}
