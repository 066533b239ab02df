using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the results of finished studies, and the use of their models.</summary>
internal static class ResultRoutes
{
    private const string Predictions = "/predictions";

    private static readonly Done Started = new(Predictions, "The prediction has started. It continues when you close this page.")
    {
        IsPassing = true,
    };

    public static void MapResults(this WebApplication app)
    {
        app.MapLive<StudyResult>("/studies/{study}/result/live").Allow(Kind.Everyone);
        app.MapGet("/studies/{study}/results/{**path}", OpenFileAsync).Allow(Kind.Everyone);
        var users = app.MapGroup("").Allow(ModelUsers);
        users.MapGet("/studies/{study}/passport", DownloadPassportAsync);
        users.MapPage<PredictPage>("/studies/{study}/prediction");
        users.MapAct<PredictPage>("/studies/{study}/prediction", "Predict with a model of study {study}", PredictAsync);
        users.MapAct<PredictPage>("/studies/{study}/adjustment/removal", "Remove an adjustment of risks of study {study}", async act =>
        {
            await act.Client.RemoveAdjustmentAsync(act["study"], act["model"], CancellationToken.None);
            return new Done($"{StudyRoutes.AddressOf(act["study"])}/prediction", AdjustmentStore.Removed);
        });
        users.MapPage<PredictionsPage>(Predictions);
        users.MapLive<RunningPredictions>("/predictions/live");
        users.MapAct<PredictionsPage>("/predictions/repetition", "Repeat prediction {job}", async act =>
        {
            await act.Client.RepeatPredictionAsync(act["job"], CancellationToken.None);
            return Started;
        });
        users.MapAct<PredictionsPage>("/predictions/deletion", "Delete prediction {job}", async act =>
        {
            await act.Client.DeletePredictionAsync(act["job"], CancellationToken.None);
            return new Done(Predictions, "The prediction is deleted. Your tables and slides stay.");
        });
        app.MapGet("/predictions/{id}/results", (string id, HttpContext call) => ViewerEntrance.EnterAsync(call,
            $"Open prediction {new LogText(id)}", $"/predictions/{Uri.EscapeDataString(id)}/results", Predictions)).Allow(Pathologist);
    }

    /// <summary>Sends a file of a study's report as a download.</summary>
    public static async Task<IResult> DownloadFileAsync(HttpContext call, string study, string path = "") =>
        await DownloadAsync(call, study, Path.GetFileName(path),
            await call.GetClient().ReadReportFileAsync(study, path, call.RequestAborted));

    /// <summary>Sends a model with its passport, and records who took it.</summary>
    public static async Task<IResult> DownloadPassportAsync(HttpContext call, string study, string? model)
    {
        var file = await call.RequestServices.GetRequiredService<ActLog>().RecordAsync(call,
            $"Download a model of study {new LogText(Readable.Hash(study))}",
            () => call.GetClient().ReadPassportAsync(study, model, call.RequestAborted), _ => "Downloaded.");
        return await DownloadAsync(call, study, model is null ? "passport.zip" : $"{model}-passport.zip", file);
    }

    private static async Task<IResult> DownloadAsync(HttpContext call, string study, string name, Stream file) => Results.File(file,
        "application/octet-stream", $"{(await call.GetClient().GetStudyAsync(study, call.RequestAborted)).Study.Name}-{name}");

    private static async Task<IResult> OpenFileAsync(HttpContext call, string study, string path = "") => Path.GetExtension(path) == ".html"
        ? new DocumentResult(Html.Read(await call.GetClient().ReadReportFileAsync(study, path, call.RequestAborted)),
            StudyRoutes.AddressOf(study))
        : await DownloadFileAsync(call, study, path);

    private static async Task<Done> PredictAsync(Act act)
    {
        var columns = act.Find("slides") is null ? TableColumns.None : await ChosenColumns.ReadAsync(act);
        var request = new PredictionRequest(act["study"])
        {
            Model = act.Find("model"),
            Table = act.Find("table"),
            Slides = act.Find("slides"),
            SlideColumn = columns.Slide,
            Contract = act.Find("contract"),
            MicronsPerPixel = act.Parse<double>("mpp", "a number, such as 0.5"),
            Adjusts = act.Find("adjust") is not null,
            Confirmed = act.Find("unlike") is null ? [] : [DataChecks.UnlikeSlides],
        };
        await act.Client.PredictAsync(request, CancellationToken.None);
        return Started;
    }
}
