using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Mvc;

namespace Lamella.Site.Console;

/// <summary>Maps the acts with which a steward extracts slides for a question or study, below the page of either.</summary>
internal static class SlidesRoutes
{
    private const string OfQuestion = "/questions/{question}/slides", OfStudy = "/studies/{study}/slides";

    /// <summary>The largest file of weights, with room for the other fields of its form.</summary>
    private const long MaxFormBytes = EncoderWeights.MaxBytes + (1 << 20);

    /// <summary>Gets the question or study of a request's page.</summary>
    public static SlidesSubject SubjectOf(HttpContext call) => call.GetRouteValue("question") is string question
        ? new(SlidesSubject.Questions, question)
        : new(SlidesSubject.Studies, call.GetValue("study"));

    /// <summary>Gets the route below which that page's acts are mapped.</summary>
    public static string RouteOf(HttpContext call) => SubjectOf(call).Kind == SlidesSubject.Questions ? OfQuestion : OfStudy;

    /// <summary>Gets the address of that page.</summary>
    public static string AddressOf(HttpContext call)
    {
        var subject = SubjectOf(call);
        return subject.Kind == SlidesSubject.Questions ? QuestionRoutes.AddressOf(subject.Name) : StudyRoutes.AddressOf(subject.Name);
    }

    public static void MapSlides(this WebApplication app)
    {
        var stewards = app.MapGroup("").Allow(SiteConsole.Steward);
        stewards.MapSlides<QuestionPage>(OfQuestion, "question {question}");
        stewards.MapSlides<StudyPage>(OfStudy, "study {study}");
    }

    /// <param name="subject">How the log of acts names the question or study.</param>
    private static void MapSlides<TPage>(this RouteGroupBuilder stewards, string route, string subject)
        where TPage : IComponent
    {
        // When a job ends, the browser reads the page at the address of its stream.
        stewards.MapPage<TPage>(route);
        stewards.MapLive<SlidesProgress>($"{route}/live");
        stewards.MapAct<TPage>($"{route}/weights", $"Add the encoder's file {{name}} for {subject}", AddWeightsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxFormBytes)).WithFormOptions(multipartBodyLengthLimit: MaxFormBytes);
        stewards.MapAct<TPage>($"{route}/estimate", $"Estimate the extraction of {{slides}} for {subject}", EstimateAsync);
        stewards.MapAct<TPage>($"{route}/extraction", $"Extract slides for {subject}", ExtractAsync);
    }

    private static async Task<Done> AddWeightsAsync(Act act)
    {
        var file = act.Form.Files["file"]
            ?? throw new LamellaException(ErrorCodes.UsageWrong, "No file is chosen.", "Choose the file that you downloaded.");
        await act.Client.AddWeightsAsync(SubjectOf(act.Call), act["name"], file.OpenReadStream(), CancellationToken.None);
        return new Done(AddressOf(act.Call), $"{act["name"]} is the file that the study names.");
    }

    private static async Task<Done> EstimateAsync(Act act)
    {
        var subject = SubjectOf(act.Call);
        var before = await act.Client.GetSlidesAsync(subject, CancellationToken.None);
        var request = new EstimateRequest(await HospitalRoutes.ReadExtractionAsync(act), act.Find("accepted"));
        await act.Client.EstimateAsync(subject, request, CancellationToken.None);
        act.Call.RequestServices.GetRequiredService<SavedForms>().Keep(SavedForms.Extraction, act.Form);
        var message = before is { LacksEncoder: true, Extraction: { } accepted }
            ? $"The weights of {accepted.Encoder} are accepted, with their licence: {accepted.Licence}."
            : "The estimate has started.";
        return new Done(AddressOf(act.Call), message) { IsPassing = true };
    }

    private static async Task<Done> ExtractAsync(Act act)
    {
        await act.Client.ExtractAsync(SubjectOf(act.Call), act["estimate"], CancellationToken.None);
        return new Done(AddressOf(act.Call), "The extraction has started.") { IsPassing = true };
    }
}
