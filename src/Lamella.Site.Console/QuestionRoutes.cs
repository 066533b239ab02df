using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the pages and acts with which a steward answers a question.</summary>
internal static class QuestionRoutes
{
    public static string AddressOf(string question) => $"/questions/{Uri.EscapeDataString(Readable.Hash(question))}";

    public static void MapQuestions(this WebApplication app)
    {
        app.MapPage<QuestionPage>("/questions/{question}").Allow(Kind.Everyone);
        var stewards = app.MapGroup("").Allow(Steward);
        stewards.MapPage<MapPage>("/questions/{question}/map").AddEndpointFilter(StudyRoutes.RequireTableAsync);
        stewards.MapAct<MapPage>("/questions/{question}/map", "Match table {table} to question {question}", MapAsync);
        stewards.MapAct<QuestionPage>("/questions/{question}/count", "Count cohort {cohort} for question {question}", async act =>
        {
            await act.Client.CountAsync(new ReviewRequest(act["question"], act["cohort"]), CancellationToken.None);
            return Counted(act["question"]);
        });
        stewards.MapAct<QuestionPage>("/questions/{question}/pilot", "Count pilot {pilot} for question {question}", async act =>
        {
            await act.Client.CountAsync(new PilotCountRequest(act["question"], act["pilot"]), CancellationToken.None);
            return Counted(act["question"]);
        });
        stewards.MapAct<QuestionPage>("/questions/{question}/answer", "Answer question {question}",
            act => ReplyAsync(act, new QuestionReply(act["question"], act.By, act.Find("cohort")))).RequireSignature(GetTitleAsync);
        stewards.MapAct<QuestionPage>("/questions/{question}/rejection", "Decline question {question}",
            act => ReplyAsync(act, new QuestionReply(act["question"], act.By, Reason: act["reason"]))).RequireSignature(GetTitleAsync);
        stewards.MapAct<StudyPage>("/studies/{study}/reuse", "Check study {study} with the matching of cohort {cohort}", async act =>
        {
            await act.Client.ReuseAsync(new ReuseRequest(act["study"], act["cohort"], act.Find("bags")), CancellationToken.None);
            return new Done(StudyRoutes.AddressOf(act["study"]), "The check has started.") { IsPassing = true };
        });
    }

    public static void MapQuestionApi(this RouteGroupBuilder api)
    {
        api.MapGet("/questions", (HttpContext call, CancellationToken stop) => call.GetClient().ListSiteQuestionsAsync(stop))
            .Allow(Kind.Everyone);
        api.MapPost("/questions/{question}/count", (string question, ApiReply sent, HttpContext call) =>
            ApiActs.ActAsync(call, $"Count patients for question {Readable.Hash(question)}",
                client => client.CountAsync(new ReviewRequest(question, sent.Cohort ?? ""), call.RequestAborted))).Allow(Steward);
        api.MapPost("/questions/{question}/answer", (string question, ApiReply sent, HttpContext call) =>
        {
            var reply = new QuestionReply(question, call.GetName(), sent.Cohort, sent.Reason);
            return ApiActs.ActAsync(call, $"Answer question {Readable.Hash(question)}",
                client => client.ReplyAsync(reply, CancellationToken.None), reply.Describe);
        }).Allow(Steward);
    }

    private static Done Counted(string question) => new(AddressOf(question), "The patients are counted. Nothing has left the hospital.");

    private static async Task<string> GetTitleAsync(Act act) =>
        (await act.Client.GetSiteQuestionAsync(act["question"], CancellationToken.None)).Question.Title;

    private static async Task<Done> MapAsync(Act act)
    {
        var asked = await act.Client.GetSiteQuestionAsync(act["question"], CancellationToken.None);
        var form = new MapForm(asked.Question.ToProtocol(), await act.Client.OutlineAsync(act["table"], CancellationToken.None), act.Form);
        var request = new MappingRequest(asked.Hash, form.ToMap(act["table"]), act.Find("bags"), act.GetText("more"));
        act.Call.RequestServices.GetRequiredService<SavedForms>().Keep(asked.Hash, act.Form);
        try
        {
            await act.Client.CountAsync(request, CancellationToken.None);
            return Counted(asked.Hash);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.DataDoubtful)
        {
            throw new LamellaException(fault.Code, fault.Fault, "Convert the values below, or confirm that they are right.", fault);
        }
    }

    private static async Task<Done> ReplyAsync(Act act, QuestionReply reply) =>
        new(AddressOf(reply.Question), reply.Describe(isSent: await act.Client.ReplyAsync(reply, CancellationToken.None)));

    /// <inheritdoc cref="QuestionReply"/>
    private sealed record ApiReply(string? Cohort = null, string? Reason = null);
}
