using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Coordinator;

/// <summary>The coordinator's routes for questions, and their typed client.</summary>
internal static class QuestionRequests
{
    public static void MapQuestions(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/questions", (QuestionAdministration questions) => questions.List());
        routes.OnPost("/questions", (QuestionRequest request, QuestionAdministration questions, HttpContext call) =>
            questions.AskAsync(request, LocalCaller.AccountOf(call)));
        routes.OnPost("/studies/{study}/update/draft", (string study, UpdateChoices choices, QuestionAdministration questions) =>
            questions.DraftUpdate(study, choices));
        routes.OnGet("/questions/{name}", (string name, QuestionAdministration questions) => questions.Find(name));
        routes.OnGet("/questions/{name}/copy", (string name, QuestionAdministration questions) => questions.Copy(name));
        routes.OnPost("/questions/{name}/draft", (string name, DraftChoices choices, QuestionAdministration questions) =>
            questions.Draft(name, choices));
    }

    public static Task<List<QuestionState>> ListQuestionsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<QuestionState>>("questions", cancellation);

    public static Task<QuestionState> AskAsync(this LocalClient client, QuestionRequest request, CancellationToken cancellation) =>
        client.PostAsync<QuestionState>("questions", request, cancellation);

    public static Task<AnsweredDraft> DraftUpdateAsync(this LocalClient client, string study, UpdateChoices choices,
        CancellationToken cancellation) =>
        client.PostAsync<AnsweredDraft>($"studies/{Uri.EscapeDataString(study)}/update/draft", choices, cancellation);

    public static Task<QuestionState> GetQuestionAsync(this LocalClient client, string name, CancellationToken cancellation) =>
        client.GetAsync<QuestionState>(RouteOf(name), cancellation);

    public static Task<StudyQuestion> CopyQuestionAsync(this LocalClient client, string name, CancellationToken cancellation) =>
        client.GetAsync<StudyQuestion>(RouteOf(name) + "/copy", cancellation);

    public static Task<AnsweredDraft> DraftAsync(this LocalClient client, string name, DraftChoices choices,
        CancellationToken cancellation) =>
        client.PostAsync<AnsweredDraft>(RouteOf(name) + "/draft", choices, cancellation);

    private static string RouteOf(string name) => $"questions/{Uri.EscapeDataString(name)}";
}
