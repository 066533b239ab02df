using Microsoft.AspNetCore.Http.HttpResults;
using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the pages and acts that concern all studies of the hospital.</summary>
internal static class HospitalRoutes
{
    public static void MapHospital(this WebApplication app)
    {
        var staff = app.MapGroup("").Allow(Staff);
        staff.MapPage<PatientsPage>("/patients");
        app.MapPage<JobsPage>("/jobs").Allow(Kind.Everyone);
        app.MapStores();
        app.MapGet(ChosenColumns.Route, (string? table, bool patient = false) =>
            new RazorComponentResult<ColumnFields>(new { Table = table, AsksPatient = patient })).Allow(Kind.Everyone);
        staff.MapLive<RunningJobs>("/jobs/live");
        staff.MapPage<EgressPage>("/egress");
        staff.MapGet("/egress.csv", EgressTable.DownloadAsync);
        staff.MapPage<RollCallPage>("/roll-call");
        app.MapPolicy();
        staff.MapPage<HealthPage>("/health");
        staff.MapLive<SiteCondition>("/health/live");
        staff.MapAct<JobsPage>("/jobs/extraction", "Extract {slides} into {store}", ExtractAsync);
        staff.MapAct<JobsPage>("/jobs/cancellation", "Cancel job {job}", async act => new Done("/jobs",
            await act.Client.CancelJobAsync(act["job"], CancellationToken.None) ? "The job has stopped." : "The job had ended already."));
        staff.MapAct<EgressPage>("/egress/verification", "Compare the egress log with the ledger", VerifyAsync);
        staff.MapAct<RollCallPage>("/roll-call", "Confirm the roll call", async act =>
        {
            var call = await act.Client.CallRollAsync(new RollCallRequest(act["words"], act.By), CancellationToken.None);
            return new Done("/roll-call", $"The keys of {Readable.Counted(call.Members.Length, "member")} are confirmed.");
        }).RequireSignature();
        app.MapAct<PatientsPage>("/patients/withdrawal", "Exclude a patient", async act =>
        {
            if (act["again"] != act["patient"])
                throw new LamellaException(ErrorCodes.UsageWrong, "The two ids differ. Nobody was excluded.",
                    "Type the id in both fields.").InField("again");
            await act.Client.WithdrawAsync(new Withdrawal(act["patient"], act.By, act["reason"]), CancellationToken.None);
            return new Done("/patients", "The patient is excluded from every further update, in every study, and from the viewer's cases.");
        }).Allow(Steward).RequireSignature();
        app.MapAct<HealthPage>("/health/pause", "Set work to {state}", async act => new Done("/health",
            await act.Client.PauseAsync(new PauseRequest(act["state"] == "paused"), CancellationToken.None)
                ? "New work is paused. Running work continues." : "New work has resumed.")).Allow(Administrator);
    }

    /// <summary>Reads a form with the fields of <see cref="SlideSource"/>.</summary>
    public static async Task<ExtractionRequest> ReadExtractionAsync(Act act)
    {
        var columns = await ChosenColumns.ReadAsync(act);
        return new ExtractionRequest(act["slides"], act["store"], act.Find("table"), act.Find("contract"), columns.Patient, columns.Slide,
            act.Parse<double>("mpp", "a number, such as 0.5"));
    }

    private static async Task<Done> ExtractAsync(Act act)
    {
        await act.Client.StartExtractionAsync(await ReadExtractionAsync(act), CancellationToken.None);
        act.Call.RequestServices.GetRequiredService<SavedForms>().Keep(SavedForms.Extraction, act.Form);
        return new Done("/jobs", "The extraction has started. It continues when you close this page.") { IsPassing = true };
    }

    private static async Task<Done> VerifyAsync(Act act)
    {
        var audit = await act.Client.VerifyEgressAsync(CancellationToken.None);
        var studies = (await act.Client.GetSiteAsync(CancellationToken.None)).Studies;
        var notes = audit.Notes.Select(note => EgressWords.Describe(note, studies));
        return audit.Mismatches is [var first, ..]
            ? throw new LamellaException(ErrorCodes.EgressMismatch,
                $"The egress log and the ledger differ in {Readable.Counted(audit.Mismatches.Count, "place")}. The first: {first}",
                "Do not change the site's folder. Ask the administrator to investigate: ./lamella site egress verify FOLDER")
            : new Done("/egress",
                $"The log is valid and matches the ledger: {audit.Lines:N0} lines, {audit.Statements:N0} signed statements, "
                + $"{Readable.Bytes(audit.UpdateBytes)} of updates. {string.Join(' ', notes)}".TrimEnd());
    }
}
