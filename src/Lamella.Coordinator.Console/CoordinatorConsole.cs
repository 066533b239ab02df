using System.CommandLine;

namespace Lamella.Coordinator.Console;

/// <summary>
/// The consortium's console: a process beside the coordinator, which it reaches through its own socket. It sees no tissue.
/// </summary>
internal static class CoordinatorConsole
{
    /// <summary>The roles.</summary>
    public const string Researcher = "researcher", Operator = "operator", Auditor = "auditor";

    public static ConsoleKind Kind { get; } = new("coordinator", "Consortium",
        [
            new(Researcher, "Asks questions, proposes and cancels studies, and takes their results."),
            new(Operator, "Invites, admits and revokes hospitals, and manages accounts."),
            new(Auditor, "Reads everything, and changes nothing."),
        ],
        Manager: Operator, Auditors: [Operator, Auditor],
        [
            ("/", "Overview"), ("/ask", "Ask"), ("/propose", "Propose"), ("/hospitals", "Hospitals"), ("/ledger", "Ledger"),
            ("/tokens", "Tokens"),
        ])
    {
        PagesOfVerbs = [("invite", "/hospitals"), ("admit", "/hospitals"), ("status", "/"), ("ledger show", "/ledger")],
        TokenExamples =
        [
            "./lamella study propose study.yaml --at ADDRESS --purpose TEXT", "./lamella study watch STUDY --at ADDRESS",
            "./lamella study fetch STUDY --at ADDRESS --out results",
        ],
        ApiDescription = StudyVerbOptions.Api + "/openapi.json",
    };

    /// <summary>Gets the roles that may cancel a study.</summary>
    internal static IReadOnlyList<string> Cancellers { get; } = [Researcher, Operator];

    /// <summary>Creates <c>coordinator console FOLDER</c>.</summary>
    /// <param name="rehearser">Null in a program that cannot train.</param>
    internal static Command CreateVerb(Rehearser? rehearser = null) => ConsoleProgram.CreateVerb(Kind, port: 7480, builder =>
    {
        if (rehearser is not null)
            builder.Services.AddSingleton(rehearser);
        return Build(builder);
    });

    /// <summary>Builds the console from a host of <see cref="ConsoleProgram.CreateBuilder"/>.</summary>
    public static WebApplication Build(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<AskForms>();
        builder.Services.AddSingleton<FetchedResults>().AddSingleton<StudyFigures>().AddSingleton<Rehearsals>().AddCoordinatorApi();
        builder.Services.AddSingleton<QuestionStarts>();
        var app = builder.BuildConsole(typeof(CoordinatorConsole).Assembly);
        app.MapUpdatePages();
        app.MapHospitals();
        app.MapTissue();
        app.MapQuestionPages();
        app.MapStudies();
        app.MapCoordinatorApi();
        app.MapPage<OverviewPage>("/").Allow(Kind.Everyone);
        app.MapLive<Overview>("/live").Allow(Kind.Everyone);
        app.MapPage<ContactPage>(ContactPage.Route).Allow(Researcher);
        app.MapAct<ContactPage>(ContactPage.Route, "Name an e-mail address", ContactPage.SaveAsync).Allow(Researcher);
        app.MapPage<LedgerPage>("/ledger").Allow(Kind.Everyone);
        app.MapGet("/ledger.txt", LedgerCopies.DownloadAsync).Allow(Kind.Everyone);
        app.MapAct<LedgerPage>("/ledger/verification", "Verify the ledger", async act =>
            new Done("/ledger", (await LedgerCopies.VerifyAsync(act.Call)).Describe())).Allow(Kind.Everyone);
        return app;
    }

    private static void MapHospitals(this WebApplication app)
    {
        app.MapPage<HospitalsPage>("/hospitals").Allow(Kind.Everyone);
        app.MapLive<HospitalStage>("/hospitals/live").Allow(Kind.Everyone);
        app.MapAct<HospitalsPage>("/hospitals/invitation", "Invite {site}", async act =>
        {
            var made = await act.Client.InviteAsync(new InviteRequest(act["site"], act["replace"] != ""), CancellationToken.None);
            return new Done("/hospitals", $"Send this join code to the administrator of {made.Site} like a password. It works once, for "
                + $"{made.Hours:0} hours. The hospital then appears here for admission. {made.Warning}")
            {
                Secret = made.Code,
            };
        }).Allow(Operator);
        app.MapAct<HospitalsPage>("/hospitals/admission", "Admit {site}", async act =>
        {
            await act.Client.AdmitAsync(new AdmissionRequest(act["site"], act["words"]), CancellationToken.None);
            return new Done("/hospitals", $"{act["site"]} is admitted.");
        }).Allow(Operator);
        app.MapAct<HospitalsPage>("/hospitals/removal", "Revoke {site}", async act =>
        {
            await act.Client.RevokeAsync(new RemovalRequest(act["site"], act["reason"]), CancellationToken.None);
            return new Done("/hospitals", $"{act["site"]} is revoked. To admit it again, invite it again.");
        }).Allow(Operator);
    }

    private static void MapStudies(this WebApplication app)
    {
        app.MapPage<ProposePage>("/propose").Allow(Researcher);
        app.MapAct<ProposePage>("/propose", "Propose a study", ProposalForm.ProposeAsync).Allow(Researcher);
        app.MapAct<StudyPage>("/studies/{study}/cancellation", "Cancel study {study}", async act =>
        {
            await act.Client.CancelAsync(act["study"], new CancelRequest(act.By, act["reason"]), CancellationToken.None);
            return new Done(StudyPage.AddressOf(act["study"]), "The study is cancelled.");
        }).Allow(Cancellers);
        app.MapPage<CorrectionPage>(CorrectionPage.Route).Allow(Researcher);
        app.MapAct<CorrectionPage>(CorrectionPage.Route, "Correct study {study}", ProposalForm.RewordAsync).Allow(Researcher);
        app.MapPage<ValidationPage>("/studies/{study}/validation").Allow(Researcher);
        app.MapAct<ValidationPage>("/studies/{study}/validation", "Propose a validation of study {study}", ExternalValidation.ProposeAsync)
            .Allow(Researcher);
        var everyone = app.MapGroup("").Allow(Kind.Everyone);
        everyone.MapPage<ComparePage>("/compare");
        everyone.MapPage<StudyPage>("/studies/{study}");
        everyone.MapLive<StudyCourse>("/studies/{study}/live");
        everyone.MapGet("/studies/{study}/dossier", async (string study, HttpContext call, TimeProvider time) => new DocumentResult(
            DossierWriter.BuildPage((await call.GetClient().GetProposalAsync(study, call.RequestAborted)).ToDossier(time.GetUtcNow())),
            StudyPage.AddressOf(study)));
        everyone.MapGet("/studies/{study}/results/{**path}", (string study, string? path, HttpContext call, FetchedResults results) =>
            results.OpenAsync(call, study, path ?? ""));
    }
}
