using Microsoft.AspNetCore.Mvc;
using Microsoft.OpenApi;
using static Lamella.Coordinator.Console.CoordinatorConsole;
using static Lamella.Web.ApiActs;

namespace Lamella.Coordinator.Console;

/// <summary>
/// The console's operations for programs, version 1. Its routes are those of the coordinator's socket, so the verbs use one client for
/// both. The token's person acts, whatever name a request has.
/// </summary>
internal static class CoordinatorApi
{
    /// <summary>Maximum size of an uploaded model, in bytes.</summary>
    private const long MaxModelBytes = 4L << 30;

    private const string Bytes = "application/octet-stream";

    public static IServiceCollection AddCoordinatorApi(this IServiceCollection services) => services.AddOpenApi(api =>
    {
        api.ShouldInclude = route => route.GroupName == api.DocumentName;
        api.AddDocumentTransformer((document, _, _) =>
        {
            document.Info = new OpenApiInfo { Title = "Lamella coordinator", Version = "1" };
            document.AddComponent<IOpenApiSecurityScheme>("token",
                new OpenApiSecurityScheme { Type = SecuritySchemeType.Http, Scheme = "bearer" });
            document.Security = [new() { [new OpenApiSecuritySchemeReference("token", document)] = [] }];
            return Task.CompletedTask;
        });
    });

    public static void MapCoordinatorApi(this WebApplication app)
    {
        app.MapOpenApi(Kind.ApiDescription!).AllowAnonymous();
        var api = app.MapApi(Kind, StudyVerbOptions.Api).WithGroupName("v1").WithTags("Coordinator");
        foreach (var status in new[] { 400, 401, 403, 404, 429, 503 })
            api.WithMetadata(new ProducesResponseTypeMetadata(status, typeof(LocalFault), ["application/json"]));
        api.MapQuestionApi();
        api.MapUpdateApi();
        api.MapEncoderApi();
        MapReading(api.MapGroup("").Allow(Kind.Everyone));
        api.MapPost("/contact", (ContactRequest request, HttpContext call) => ActAsync(call, "Name an e-mail address",
            client => client.SetContactAsync(request with { By = call.GetName() }, CancellationToken.None)))
            .Allow(Researcher).WithSummary("Name where you hear of answers, refusals, stalls and results.");
        api.MapPost("/invitations", (InviteRequest request, HttpContext call) =>
            ActAsync(call, $"Invite {request.Site}", client => client.InviteAsync(request, CancellationToken.None)))
            .Allow(Operator).WithSummary("Create a join code for a hospital.");
        api.MapPost("/admissions", (AdmissionRequest request, HttpContext call) =>
            ActAsync(call, $"Admit {request.Site}", client => client.AdmitAsync(request, CancellationToken.None)))
            .Allow(Operator).WithSummary("Admit a hospital by its six words.");
        api.MapPost("/removals", (RemovalRequest request, HttpContext call) =>
            ActAsync(call, $"Revoke {request.Site}", client => client.RevokeAsync(request, CancellationToken.None)))
            .Allow(Operator).WithSummary("Revoke a hospital.");
        api.MapPost("/studies", (ProposalRequest request, HttpContext call) => ActAsync(call, "Propose a study",
            client => client.ProposeAsync(request with { By = call.GetName() }, CancellationToken.None), study =>
                $"Study {study.Name} is proposed."))
            .Allow(Researcher).WithSummary("Propose a protocol, given as its canonical JSON. Repeating the request changes nothing.");
        api.MapPost("/protocols", (ProtocolText text, HttpContext call) => ActAsync(call, "Propose a study", client =>
            client.ProposeAsync(ProtocolReader.ParseOrThrow(text.Protocol, "the protocol"), text.Purpose, call.GetName(),
                CancellationToken.None),
            study => $"Study {study.Name} is proposed."))
            .Allow(Researcher).WithSummary("Propose a protocol as a person writes it, in YAML or JSON. Errors name their lines.");
        api.MapPost("/studies/{study}/cancellation", (string study, CancelRequest request, HttpContext call) => ActAsync(call,
            $"Cancel study {Readable.Hash(study)}", client =>
                client.CancelAsync(study, request with { By = call.GetName() }, CancellationToken.None)))
            .Allow(Cancellers).WithSummary("Cancel a study.");
        api.MapPost(TissueRoutes.Question, (string study, TissueRequest request, HttpContext call) => ActAsync(call,
            $"Ask which tissue matters in study {Readable.Hash(study)}", client =>
                client.AskTissueAsync(study, request with { By = call.GetName() }, CancellationToken.None)))
            .Allow(Researcher).WithSummary("Ask the hospitals which tissue a study's model relies on.");
        api.MapPost("/studies/{study}/validation", (string study, ValidationRequest request, HttpContext call) => ActAsync(call,
            $"Propose a validation of study {Readable.Hash(study)}", _ => ExternalValidation.ProposeAsync(call, study, request),
            proposed => $"Study {proposed.Name} is proposed."))
            .Allow(Researcher).WithSummary("Propose a study in which hospitals test a finished study's model.");
        api.MapPost("/models", (Stream file, HttpContext call) => ActAsync(call, "Upload a model", async client =>
        {
            await client.ImportModelAsync(file, call.RequestAborted);
            return true;
        })).Allow(Researcher).WithMetadata(new RequestSizeLimitAttribute(MaxModelBytes))
            .WithSummary("Upload a file of the model that a study will start from.");
    }

    private static void MapReading(RouteGroupBuilder api)
    {
        api.MapGet("/name", async (HttpContext call, CancellationToken stop) =>
            TypedResults.Ok(await call.GetClient().GetAsync<string>("name", stop)))
            .WithSummary("Get the federation's name.");
        api.MapGet("/status", (HttpContext call, CancellationToken stop) => call.GetClient().GetFederationAsync(stop))
            .WithSummary("Get health, hospitals and studies.");
        api.MapGet("/studies/{study}", (string study, HttpContext call) => call.GetClient().GetStudyAsync(study, call.RequestAborted))
            .WithSummary("Get a study by its short name, or the first digits of its hash.");
        api.MapGet("/studies/{study}/proposal", (string study, HttpContext call) =>
            call.GetClient().GetProposalAsync(study, call.RequestAborted))
            .WithSummary("Get a study's protocol and purpose.");
        api.MapGet("/studies/{study}/progress", (string study, HttpContext call) =>
            call.GetClient().GetProgressAsync(study, call.RequestAborted))
            .WithSummary("Get a study's rounds, losses and time left.");
        api.MapGet("/studies/{study}/changes", WatchAsync).Produces<StudyView>(contentType: ApiStream.ContentType)
            .WithSummary("Get a study as a line of JSON after each change, until it has ended. Without a change, the line is repeated.");
        api.MapGet("/studies/{study}/result", async (string study, HttpContext call, FetchedResults results) =>
            (await results.RequireAsync(call, study)).Answers).WithSummary("Get the answers with which an ended study's report opens.");
        api.MapGet("/studies/{study}/passport", DownloadPassportAsync).Produces<Stream>(contentType: Bytes)
            .WithSummary("Download a model with its passport as a zip file; empty before it was tested. Without differential privacy, "
                + "only its proposer may.");
        api.MapGet("/models/{sha256}", DownloadModelAsync).Produces<Stream>(contentType: Bytes)
            .WithSummary("Download the weights of a run. Without differential privacy, only its proposer may.");
        api.MapGet("/ledger", (HttpContext call, CancellationToken stop) =>
            CopyAsync(call, to => call.GetClient().CopyLedgerAsync(to, stop)))
            .Produces<Stream>(contentType: Bytes).WithSummary("Download the ledger as text.");
        api.MapGet("/ledger/entries", (string? study, string? site, long? before, HttpContext call) =>
            call.GetClient().SearchLedgerAsync(study, site, before, call.RequestAborted))
            .WithSummary("Get the newest entries before an index, by a study's hash and a hospital.");
        api.MapPost("/ledger/verification", (HttpContext call, CancellationToken _) =>
            ActAsync(call, "Verify the ledger", _ => LedgerCopies.VerifyAsync(call), verified => verified.Describe()))
            .WithSummary("Verify chain, signatures and rules of the ledger.");
    }

    private static async Task DownloadPassportAsync(string study, string? model, HttpContext call)
    {
        var found = await call.GetClient().GetStudyAsync(study, call.RequestAborted);
        await ModelDownloads.RecordAsync(call, found);
        await CopyAsync(call, to => call.GetClient().CopyPassportAsync(found.Study, model, to, call.RequestAborted));
    }

    private static async Task DownloadModelAsync(string sha256, HttpContext call)
    {
        var studies = (await call.GetClient().GetFederationAsync(call.RequestAborted)).Studies;
        var having = studies.Where(study => study.Runs.Any(run => run.Model == sha256 || run.Scaling == sha256)).ToList();
        if (having.Count == 0)
            throw new LamellaException(ErrorCodes.RequestRefused, $"No run has a model {sha256}.", "The study's status lists its models.");
        await ModelDownloads.RecordAsync(call, having.Find(study => ModelDownloads.IsAllowed(call, study)) ?? having[0]);
        await CopyAsync(call, to => call.GetClient().CopyModelAsync(sha256, to, call.RequestAborted));
    }

    private static Task CopyAsync(HttpContext call, Func<Stream, Task> copy)
    {
        call.Response.ContentType = Bytes;
        return copy(call.Response.Body);
    }

    private static Task WatchAsync(string study, HttpContext call) =>
        ApiStream.WriteAsync(call, stop => call.GetClient().WatchStudyAsync(study, stop));

    /// <summary>Requests a study by the text of its file.</summary>
    private sealed record ProtocolText(string Protocol, string Purpose);
}
