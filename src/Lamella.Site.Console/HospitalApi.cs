using static Lamella.Site.Console.SiteConsole;
using static Lamella.Web.ApiActs;

namespace Lamella.Site.Console;

/// <summary>The hospital's operations for programs, version 1. A token approves no study, and gets no patient's result.</summary>
internal static class HospitalApi
{
    public const string Prefix = "/api/v1";

    public static void MapHospitalApi(this WebApplication app)
    {
        var api = app.MapApi(Kind, Prefix);
        var (everyone, users) = (api.MapGroup("").Allow(Kind.Everyone), api.MapGroup("").Allow(ModelUsers));
        api.MapQuestionApi();
        everyone.MapGet("/studies/{study}/result", (string study, HttpContext call) =>
            call.GetClient().GetResultAsync(study, call.RequestAborted));
        everyone.MapGet("/studies/{study}/results/{**path}", ResultRoutes.DownloadFileAsync);
        users.MapGet("/studies/{study}/passport", ResultRoutes.DownloadPassportAsync);
        users.MapGet("/predictions", (HttpContext call, CancellationToken stop) => call.GetClient().GetPredictionsAsync(stop));
        users.MapPost("/predictions", (PredictionRequest request, HttpContext call) => ActAsync(call,
            $"Predict with a model of study {Readable.Hash(request.Study)}",
            client => client.PredictAsync(request, CancellationToken.None)));
        users.MapPost("/predictions/{id}/repetition", (string id, HttpContext call) =>
            ActAsync(call, $"Repeat prediction {id}", client => client.RepeatPredictionAsync(id, CancellationToken.None)));
        users.MapPost("/predictions/{id}/deletion", (string id, HttpContext call) =>
            ActAsync(call, $"Delete prediction {id}", client => client.DeletePredictionAsync(id, CancellationToken.None)));
    }
}
