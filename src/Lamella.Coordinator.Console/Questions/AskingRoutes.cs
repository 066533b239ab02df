using static Lamella.Coordinator.Console.CoordinatorConsole;

namespace Lamella.Coordinator.Console;

/// <summary>Maps the way from a question to a proposal, for people and for programs.</summary>
internal static class AskingRoutes
{
    public static string AddressOf(string question) => $"/questions/{Uri.EscapeDataString(Readable.Hash(question))}";

    public static void MapQuestionPages(this WebApplication app)
    {
        app.MapPage<AnswersPage>("/questions/{question}").Allow(Kind.Everyone);
        app.MapLive<Answers>("/questions/{question}/live").Allow(Kind.Everyone);
        var researchers = app.MapGroup("").Allow(Researcher);
        researchers.MapPage<AskPage>("/ask");
        researchers.MapAct<AskPage>("/ask/pilot", "Start a question from a pilot", QuestionStarts.ChoosePilotAsync);
        researchers.MapAct<AskPage>(AskForms.Route, "Enter step {step} of a question",
            act => act.Call.RequestServices.GetRequiredService<AskForms>().ContinueAsync(act));
        researchers.MapAct<AskPage>("/ask", "Ask question {title}", async act =>
        {
            var question = await QuestionForm.ReadWholeAsync(act, act.GetAll("sites"));
            var asked = await act.Client.AskAsync(new QuestionRequest(question, act["purpose"], act.By), CancellationToken.None);
            act.Call.RequestServices.GetRequiredService<AskForms>().Forget(act);
            if (!asked.Answers.IsEmpty)
                return new Done(AddressOf(asked.Hash), "This question was asked already. These are its answers.");
            return new Done(AddressOf(asked.Hash), "The question is sent. Each hospital's data steward decides on it.")
            {
                IsPassing = true,
            };
        });
        researchers.MapPage<DraftPage>("/questions/{question}/draft");
        researchers.MapGet("/questions/{question}/study.yaml", async (string question, HttpContext call) => Results.File(
            Encoding.UTF8.GetBytes((await DraftAsync(call, question, $"{call.Request.QueryString}")).Protocol),
                "application/yaml", "study.yaml"));
        researchers.MapAct<DraftPage>("/questions/{question}/proposal", "Propose a study from question {question}",
            ProposalForm.ProposeAsync);
        researchers.MapAct<DraftPage>("/questions/{question}/rehearsals", "Rehearse the draft of question {question}", RehearseAsync);
        researchers.MapPage<RehearsalPage>("/questions/{question}/rehearsal");
        researchers.MapLive<RehearsalStanding>("/questions/{question}/rehearsal/live");
        researchers.MapGet("/questions/{question}/rehearsal/report", (string question, Rehearsals all) => OpenAsync(all.Find(question)));
    }

    public static void MapQuestionApi(this RouteGroupBuilder api)
    {
        var everyone = api.MapGroup("").Allow(Kind.Everyone);
        everyone.MapGet("/questions", (HttpContext call, CancellationToken stop) => call.GetClient().ListQuestionsAsync(stop))
            .WithSummary("List the questions about numbers of patients.");
        everyone.MapGet("/questions/{question}", (string question, HttpContext call) =>
            call.GetClient().GetQuestionAsync(question, call.RequestAborted)).WithSummary("Get a question with its noisy answers.");
        everyone.MapGet("/questions/{question}/copy", (string question, HttpContext call) =>
            call.GetClient().CopyQuestionAsync(question, call.RequestAborted))
            .WithSummary("Get the variables, criteria and outcome of an earlier question or study.");
        var researchers = api.MapGroup("").Allow(Researcher);
        researchers.MapPost("/questions", (QuestionRequest request, HttpContext call) => ApiActs.ActAsync(call, "Ask a question",
            client => client.AskAsync(request with { By = call.GetName() }, CancellationToken.None)))
            .WithSummary("Ask the hospitals a question, written in YAML or JSON. Repeating the request changes nothing.");
        researchers.MapPost("/questions/{question}/draft", (string question, DraftChoices choices, HttpContext call) =>
            call.GetClient().DraftAsync(question, choices, call.RequestAborted)).WithSummary("Draft a protocol from the answers.");
        researchers.MapPost("/questions/{question}/rehearsal", (string question, DraftChoices choices, HttpContext call, Rehearsals all) =>
            ApiActs.ActAsync(call, "Rehearse a draft", async client =>
                await OpenAsync(all.Start(question, await client.DraftAsync(question, choices, call.RequestAborted), AddressOf(question)))))
            .Produces<string>(contentType: "text/html").WithSummary("Run the draft on made-up patients, and get its report.");
    }

    private static Task<AnsweredDraft> DraftAsync(HttpContext call, string question, string query) =>
        call.GetClient().DraftAsync(question, DraftForm.Read(query), call.RequestAborted);

    private static async Task<Done> RehearseAsync(Act act)
    {
        var (question, query) = (Readable.Hash(act["question"]), act[DraftForm.Field]);
        act.Call.RequestServices.GetRequiredService<Rehearsals>()
            .Start(question, await DraftAsync(act.Call, question, query), $"{AddressOf(question)}/draft{query}");
        return new Done($"{AddressOf(question)}/rehearsal", "The rehearsal has started.") { IsPassing = true };
    }

    private static async Task<DocumentResult> OpenAsync(Rehearsal rehearsal) => DocumentResult.Read(await rehearsal.Report, rehearsal.Back);
}
