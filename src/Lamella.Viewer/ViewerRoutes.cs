using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;

namespace Lamella.Viewer;

/// <summary>
/// Maps the viewer's pages and data. What changes or computes takes JSON, which a page of another origin cannot send.
/// </summary>
internal static class ViewerRoutes
{
    public const string Jpeg = "image/jpeg";

    private const string ConsoleClaim = "console", TicketClaim = "ticket";

    /// <summary>Maximum number of coordinates in a region's outline.</summary>
    private const int MaxOutline = 4000;

    public static void MapViewer(this WebApplication app)
    {
        app.MapGet("/enter", EnterAsync).AllowAnonymous();
        app.MapGet("/", (HttpContext call) => Results.Redirect(call.User.FindFirstValue(ConsoleClaim)!))
            .Allow(ViewerVisit.Pathologist, ViewerVisit.Steward);
        app.MapGroup("/studies/{study}").Allow(ViewerVisit.Steward).MapRoster();
        app.MapGet("/stores/{store}/report", ShowSlideReportAsync).Allow(ViewerVisit.Pathologist, ViewerVisit.Steward);
        app.MapPathology();
    }

    /// <summary>Ends a session whose person has signed out of the console, or has lost a role there.</summary>
    public static async Task RequireOpenVisitAsync(CookieValidatePrincipalContext context)
    {
        var call = context.HttpContext;
        var ticket = context.Principal!.FindFirstValue(TicketClaim) ?? "";
        if (!await call.RequestServices.GetRequiredService<LocalClient>().IsVisitOpenAsync(ticket, call.RequestAborted))
            context.RejectPrincipal();
    }

    /// <summary>Maps the pages that need only an <see cref="IViewerSource"/>.</summary>
    public static void MapPathology(this WebApplication app)
    {
        var inside = app.MapGroup("").Allow(ViewerVisit.Pathologist);
        inside.MapGroup("/predictions/{prediction}").MapPrediction();
        inside.MapGroup("/stores/{store}").MapMasks();
        var study = inside.MapGroup("/studies/{study}");
        study.MapCases();
        study.MapReview();
    }

    private static void MapPrediction(this RouteGroupBuilder prediction)
    {
        prediction.MapCases();
        prediction.MapGet("/results", async (HttpContext call, CaseLists lists) =>
            PredictionTablePage.Build(await lists.ReadPredictionsAsync(await FindAsync(call))));
        prediction.MapGet("/" + ModelJob.Predictions, async (HttpContext call, CaseLists lists) => Results.File(
            Encoding.UTF8.GetBytes((await lists.ReadPredictionsAsync(await FindAsync(call))).ToCsv()), "text/csv", ModelJob.Predictions));
    }

    private static void MapRoster(this RouteGroupBuilder study)
    {
        study.MapGet("/roster", async (HttpContext call, ViewerWorkers workers) =>
            RosterPage.Build(await ListAsync(call, workers), call.GetValue("cohort")));
        study.MapGet("/" + RosterJob.FileName, async (HttpContext call, ViewerWorkers workers) =>
            Results.File(Encoding.UTF8.GetBytes((await ListAsync(call, workers)).ToCsv()), "text/csv", RosterJob.FileName));

        static async Task<RosterList> ListAsync(HttpContext call, ViewerWorkers workers)
        {
            var cohort = call.GetValue("cohort");
            var request = new RosterRequest(call.GetValue("study"), cohort.Length > 0 ? cohort : null);
            var work = await call.GetClient().GetRosterWorkAsync(request, call.RequestAborted);
            return await workers.RunOnceAsync(work, RosterJob.Answer, call.RequestAborted);
        }
    }

    private static async Task<IResult> ShowSlideReportAsync(string store, HttpContext call, ViewerWorkers workers)
    {
        var work = await call.GetClient().GetSlideReportWorkAsync(store, call.RequestAborted);
        var job = work.Job with { ShowsTissue = call.User.IsInRole(ViewerVisit.Pathologist) };
        var report = await workers.RunOnceAsync(work with { Job = job }, SlideReportJob.Answer, call.RequestAborted);
        var page = Html.Read(new MemoryStream(Encoding.UTF8.GetBytes(report.Html)));
        return new DocumentResult(page, back: "/") { BackTo = "the console" };
    }

    private static void MapCases(this RouteGroupBuilder cases)
    {
        cases.MapGet("/cases", (HttpContext call) => ServedPages.Show(call, ServedPages.Cases));
        cases.MapGet("/cases.json", async (HttpContext call, CaseLists lists) =>
            await AnswerAsync(lists.Prepare(await FindAsync(call)), file => Results.File(file, "application/json")));
        cases.MapPost("/case", async (HttpContext call, ShowCase question) =>
            await AskForSlideAsync(call, question) is { } data ? Results.Json(data) : Results.Accepted(value: new { isFetching = true }));
        cases.MapPost("/region", (HttpContext call, ScoreRegion question) => question.Outline is { IsDefault: false, Length: <= MaxOutline }
            ? AskAsync(call, question) : throw new BadHttpRequestException("The outline is too long.", 413));
        cases.MapGet("/slides/{slide}/{level:int}/{column:int}_{row:int}.jpg",
            (HttpContext call, string slide, int level, int column, int row) =>
            RenderAsync(call, new RenderSlide(slide, level, column, row)));
        cases.MapGet("/tiles/{slide}/{x:int}_{y:int}.jpg", (HttpContext call, string slide, int x, int y, double side, int pixels) =>
            RenderAsync(call, new RenderTile(slide, x, y, double.IsFinite(side) ? side : 0, pixels)));
    }

    private static async Task<IResult> EnterAsync(string ticket, HttpContext call, LocalClient site)
    {
        var visit = await site.RedeemTicketAsync(ticket, call.RequestAborted);
        await call.SignInAsync(Visit.CreatePrincipal(visit.Account, visit.Name, visit.Roles,
            new Claim(ConsoleClaim, visit.Console.AbsoluteUri), new Claim(TicketClaim, ticket)));
        return Results.LocalRedirect(visit.Page);
    }

    public static Task<ViewerWork> FindAsync(HttpContext call) => call.GetRouteValue("prediction") is string id
        ? call.GetSource().FindPredictionAsync(call, id)
        : call.GetSource().FindStudyAsync(call, call.GetValue("study"));

    private static async Task<JsonElement> AskAsync(HttpContext call, ViewerQuestion question) =>
        await call.RequestServices.GetRequiredService<ViewerWorkers>().AskAsync(await FindAsync(call), question, call.RequestAborted);

    private static async Task<IResult> RenderAsync(HttpContext call, ViewerQuestion question)
    {
        while (true)
        {
            if (await AskForSlideAsync(call, question) is { } picture)
                return Results.Bytes(picture.GetBytesFromBase64(), Jpeg);
        }
    }

    /// <summary>Asks a question that needs a slide. While that is being fetched, returns null after a pause.</summary>
    private static async Task<JsonElement?> AskForSlideAsync(HttpContext call, ViewerQuestion question)
    {
        if (await AskAsync(call, question) is { ValueKind: not JsonValueKind.False } answer)
            return answer;
        await Task.Delay(TimeSpan.FromMilliseconds(500), call.RequestAborted);
        return null;
    }

    /// <summary>Answers with the result of work; while it runs, with 202 and how far it is.</summary>
    public static async Task<IResult> AnswerAsync<T>(Preparation<T> preparation, Func<T, IResult> answer) =>
        await preparation.Work.EndsWithinAsync(TimeSpan.FromMilliseconds(400), TimeProvider.System)
            ? answer(await preparation.Work)
            : Results.Accepted(value: preparation.Progress ?? new JobProgress(0, 1));
}
