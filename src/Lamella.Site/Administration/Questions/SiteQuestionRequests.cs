using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Site;

/// <summary>A running site's routes for questions, and their typed client.</summary>
internal static class SiteQuestionRequests
{
    public static void MapSiteQuestions(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/questions", (QuestionService questions) => questions.ListAsync());
        routes.OnGet("/questions/{name}", (string name, QuestionService questions) => questions.ShowAsync(name));
        routes.OnPost("/question-counts", (ReviewRequest request, QuestionService questions, CancellationToken stop) =>
            questions.CountAsync(request.Study, request.Cohort, stop));
        routes.OnPost("/question-mappings", async (MappingRequest request, QuestionService questions, MatchedCohorts matched) =>
        {
            var asked = await questions.ShowAsync(request.Study);
            var cohort = await matched.AddAsync(request, asked.Question.Study, asked.Hash, CancellationToken.None);
            return await questions.CountAsync(asked.Hash, cohort, CancellationToken.None);
        });
        routes.OnGet("/pilots", (DataFolder data) => data.ListPilots());
        routes.OnPost("/pilot-counts", async (PilotCountRequest request, QuestionService questions, MatchedCohorts matched) =>
        {
            var asked = await questions.FindAsync(request.Question);
            var cohort = await matched.AddPilotAsync(request.Pilot, asked, CancellationToken.None);
            return await questions.CountAsync(asked.Hash, cohort, CancellationToken.None);
        });
        routes.OnPost("/question-replies", (QuestionReply reply, QuestionService questions, HttpContext call) =>
            questions.ReplyAsync(reply, LocalCaller.AccountOf(call), call.RequestAborted));
        routes.OnPost("/jobs/reuses", (ReuseRequest request, StudyService studies, HttpContext call) =>
            studies.ReuseAsync(request, LocalCaller.AccountOf(call), CancellationToken.None));
    }

    public static Task<List<SiteQuestion>> ListSiteQuestionsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<SiteQuestion>>("questions", cancellation);

    public static Task<SiteQuestion> GetSiteQuestionAsync(this LocalClient client, string name, CancellationToken cancellation) =>
        client.GetAsync<SiteQuestion>($"questions/{Uri.EscapeDataString(name)}", cancellation);

    public static Task<CountedCohort> CountAsync(this LocalClient client, ReviewRequest request, CancellationToken cancellation) =>
        client.PostAsync<CountedCohort>("question-counts", request, cancellation);

    public static Task<CountedCohort> CountAsync(this LocalClient client, MappingRequest request, CancellationToken cancellation) =>
        client.PostAsync<CountedCohort>("question-mappings", request, cancellation);

    public static Task<List<string>> ListPilotsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<string>>("pilots", cancellation);

    public static Task<CountedCohort> CountAsync(this LocalClient client, PilotCountRequest request, CancellationToken cancellation) =>
        client.PostAsync<CountedCohort>("pilot-counts", request, cancellation);

    public static Task<bool> ReplyAsync(this LocalClient client, QuestionReply reply, CancellationToken cancellation) =>
        client.PostAsync<bool>("question-replies", reply, cancellation);

    public static Task<SiteJob> ReuseAsync(this LocalClient client, ReuseRequest request, CancellationToken cancellation) =>
        client.PostAsync<SiteJob>("jobs/reuses", request, cancellation);
}
