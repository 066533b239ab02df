using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the pages and acts about one study. The site decides; the signed-in person signs.</summary>
internal static class StudyRoutes
{
    /// <summary>The signer's role in the ledger.</summary>
    private const string LedgerRole = "data steward";

    public static string AddressOf(string study) => $"/studies/{Uri.EscapeDataString(Readable.Hash(study))}";

    public static void MapStudies(this WebApplication app)
    {
        var everyone = app.MapGroup("").Allow(Kind.Everyone);
        everyone.MapPage<InboxPage>("/");
        everyone.MapLive<Inbox>("/live");
        everyone.MapPage<StudyPage>("/studies/{study}");
        everyone.MapLive<StudyStanding>("/studies/{study}/live");
        app.MapGet("/studies/{study}/cases", (string study, HttpContext call) =>
            EnterViewerAsync(call, study, isReview: false)).Allow(Pathologist);
        app.MapGet("/studies/{study}/tiles", (string study, HttpContext call) =>
            EnterViewerAsync(call, study, isReview: true)).Allow(Pathologist);

        var stewards = app.MapGroup("").Allow(Steward);
        stewards.MapPage<MapPage>("/studies/{study}/map").AddEndpointFilter(RequireTableAsync);
        stewards.MapAct<MapPage>("/studies/{study}/map", "Match table {table} to study {study}", MapAsync);
        stewards.MapAct<StudyPage>("/studies/{study}/check", "Check study {study} with cohort {cohort}", async act =>
        {
            await act.Client.StartCheckAsync(new ReviewRequest(act["study"], act["cohort"]), CancellationToken.None);
            return new Done(AddressOf(act["study"]), "The check has started.") { IsPassing = true };
        });
        stewards.MapGet("/studies/{study}/dossier", async (string study, HttpContext call, TimeProvider time) =>
            new DocumentResult(DossierWriter.BuildPage((await call.GetClient().GetDossierAsync(study, call.RequestAborted))
                .ToSubject(time.GetUtcNow())), AddressOf(study)));
        stewards.MapGet("/studies/{study}/roster", (string study, HttpContext call) => ViewerEntrance.EnterAsync(call,
            $"Open the roster of study {new LogText(Readable.Hash(study))}",
            $"{AddressOf(study)}/roster?cohort={Uri.EscapeDataString(call.GetValue("cohort"))}", back: AddressOf(study)));
        var signed = stewards.MapGroup("").RequireSignature(GetTitleAsync);
        signed.MapAct<StudyPage>("/studies/{study}/approval", "Approve study {study}", ApproveAsync);
        signed.MapAct<StudyPage>("/studies/{study}/rejection", "Reject study {study}", act => DeclineAsync(act, StudyAnswerKind.Refuse));
        signed.MapAct<StudyPage>("/studies/{study}/change-request", "Ask for a change to study {study}",
            act => DeclineAsync(act, StudyAnswerKind.RequestChange));
        signed.MapAct<StudyPage>("/studies/{study}/revocation", "Revoke the approval of study {study}",
            act => DeclineAsync(act, StudyAnswerKind.Revoke));
        signed.MapAct<StudyPage>("/studies/{study}/recipient", "Approve a recipient of the models of study {study}", ApproveRecipientAsync);
        signed.MapAct<StudyPage>("/studies/{study}/purge", "Delete the data of study {study}", PurgeAsync);
        stewards.MapTissue();
    }

    private static async Task<SiteStudy> FindAsync(Act act) => (await act.Client.GetStudyAsync(act["study"], CancellationToken.None)).Study;

    public static async Task<string> GetTitleAsync(Act act) => (await FindAsync(act)).ReadProtocol().Title;

    private static async Task<Done> MapAsync(Act act)
    {
        var study = await FindAsync(act);
        var form = new MapForm(study.ReadProtocol(), await act.Client.OutlineAsync(act["table"], CancellationToken.None), act.Form);
        await act.Client.MapAsync(new MappingRequest(study.Study, form.ToMap(act["table"]), act.Find("bags"), act.GetText("more")),
            CancellationToken.None);
        act.Call.RequestServices.GetRequiredService<SavedForms>().Keep(study.Study, act.Form);
        return new Done(AddressOf(study.Study), "The table is matched, and the check has started.") { IsPassing = true };
    }

    private static async Task<Done> ApproveAsync(Act act)
    {
        var details = await act.Client.GetStudyAsync(act["study"], CancellationToken.None);
        var study = details.Study;
        var answer = new StudyAnswer
        {
            Study = study.Study,
            Kind = StudyAnswerKind.Approve,
            By = act.By,
            Role = LedgerRole,
            Metrics = [.. study.Metrics.Intersect(act.GetAll("metrics").Union([SiteMetrics.Analyses, SiteMetrics.ExactTotals]))],
            SendsOwnModel = act.GetAll("own").Any(),
            Expires = StudyAnswer.GetExpiry(act.Parse<DateOnly>("until", "a date"),
                act.Call.RequestServices.GetRequiredService<TimeProvider>()),
            Cohort = act["cohort"],
            Dossier = act["dossier"],
        };
        try
        {
            return new Done(AddressOf(study.Study), await act.Client.AnswerAsync(answer, CancellationToken.None)
                ? $"Approved and signed: this hospital takes part in “{study.Title}”."
                : $"Your approval of “{study.Title}” is saved. The policy requires a second data steward to approve the same."
                    + (details.FirstApproval is { } other && other.By != act.By
                        ? $" It replaces that of {other.By}, whose dossier, last day or results were different." : ""));
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ReviewOutdated)
        {
            // The page follows a changed policy by itself. If it would show the same dossier, only a new check finds what has changed.
            if (details.Checked?.Dossier?.Review.Hash == answer.Dossier)
                await act.Client.StartCheckAsync(new ReviewRequest(study.Study, answer.Cohort), CancellationToken.None);
            throw new LamellaException(fault.Code, fault.Fault, "Read this page again, then decide.", fault);
        }
    }

    private static async Task<Done> DeclineAsync(Act act, StudyAnswerKind kind)
    {
        var study = await FindAsync(act);
        await act.Client.AnswerAsync(new StudyAnswer { Study = study.Study, Kind = kind, By = act.By, Reason = act["reason"] },
            CancellationToken.None);
        return new Done(AddressOf(study.Study), kind switch
        {
            StudyAnswerKind.Refuse => $"Rejected: this hospital does not take part in “{study.Title}”.",
            StudyAnswerKind.RequestChange => $"Your request is signed. You can still approve or reject “{study.Title}”.",
            _ => $"Revoked: all work for “{study.Title}” has stopped here.",
        });
    }

    private static async Task<Done> ApproveRecipientAsync(Act act)
    {
        var study = await FindAsync(act);
        var recipient = act["recipient"].Trim();
        var answer = new StudyAnswer { Study = study.Study, Kind = StudyAnswerKind.ApproveRecipient, By = act.By, Recipient = recipient };
        var isInForce = await act.Client.AnswerAsync(answer, CancellationToken.None);
        return new Done(AddressOf(study.Study),
            isInForce ? $"{recipient} may receive the models of “{study.Title}”." : "A second person must approve the same hospital.");
    }

    private static async Task<Done> PurgeAsync(Act act)
    {
        var study = await FindAsync(act);
        var proof = await act.Client.PurgeAsync(new PurgeRequest(study.Study), CancellationToken.None);
        return proof.IsComplete
            ? new Done(AddressOf(study.Study), $"The data of “{study.Title}” are deleted here, and the site keeps a proof.")
            : throw new LamellaException(ErrorCodes.RequestRefused, $"Not everything was deleted. {string.Join(' ', proof.Words)}",
                "Ask the administrator to check these files, then try again.");
    }

    private static Task<IResult> EnterViewerAsync(HttpContext call, string study, bool isReview) => ViewerEntrance.EnterAsync(call,
        $"Open the {(isReview ? "tiles" : "cases")} of study {new LogText(Readable.Hash(study))}",
        $"{AddressOf(study)}/{(isReview ? "review" : "cases")}", back: AddressOf(study));

    /// <summary>Leads to the choice of a table, which the address of a refused form lacks.</summary>
    public static async ValueTask<object?> RequireTableAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        context.HttpContext.GetValue("table").Length > 0 ? await next(context)
            : Results.Redirect(context.HttpContext.GetValue("question") is [_, ..] question ? QuestionRoutes.AddressOf(question)
                : AddressOf(context.HttpContext.GetValue("study")));
}
