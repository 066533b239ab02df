using System.CommandLine;

namespace Lamella.Site.Console;

/// <summary>
/// The hospital's console: a process beside the site, which it reaches through its own socket. It shows no tissue and no row.
/// </summary>
internal static class SiteConsole
{
    /// <summary>The roles.</summary>
    public const string Steward = ViewerVisit.Steward, Pathologist = ViewerVisit.Pathologist, Administrator = "administrator";

    public static ConsoleKind Kind { get; } = new("site", "Hospital",
        [
            new(Steward, "Decides on studies, and enters withdrawals of consent."),
            new(Pathologist, "Applies models, corrects slides, and sees slides and case names in the viewer."),
            new(Administrator, "Manages the policy, jobs and accounts."),
        ],
        Manager: Administrator, Auditors: [Steward, Administrator],
        [
            ("/", "Studies"), ("/predictions", "Use a model"), ("/patients", "Patients"), ("/jobs", "Slides and jobs"),
            ("/egress", "What left"), ("/roll-call", "Roll call"), ("/policy", "Policy"), ("/health", "Health"), ("/tokens", "Tokens"),
        ])
    {
        PagesOfVerbs =
        [
            ("approve", "/"), ("review", "/"), ("revoke", "/"), ("purge", "/"), ("roll-call", "/roll-call"), ("policy", "/policy"),
            ("status", "/"), ("health", "/health"), ("resume", "/health"), ("predictions", "/predictions"),
            ("cohort add", "/"), ("cohort exclude", "/patients"), ("slides extract", "/jobs"), ("slides report", "/jobs"),
        ],
        ReadOtherActs = CorrectionRequests.GetCorrectionsAsync,
        TokenExamples = [$"curl -H \"Authorization: Bearer $LAMELLA_TOKEN\" \\\n  ADDRESS{HospitalApi.Prefix}/studies/STUDY/result"],
    };

    /// <summary>Gets the roles that look after the hospital's data.</summary>
    internal static IReadOnlyList<string> Staff { get; } = [Steward, Administrator];

    /// <summary>Gets the roles that may download a finished model, and apply it.</summary>
    internal static IReadOnlyList<string> ModelUsers { get; } = [Steward, Pathologist];

    /// <summary>Creates <c>site console FOLDER</c>.</summary>
    public static Command CreateVerb() => ConsoleProgram.CreateVerb(Kind, port: 7481, Build);

    /// <summary>Builds the console from a host of <see cref="ConsoleProgram.CreateBuilder"/>.</summary>
    public static WebApplication Build(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<SavedForms>().AddSingleton<ISessionListener, ViewerEntrance>();
        var app = builder.BuildConsole(typeof(SiteConsole).Assembly);
        app.MapQuestions();
        app.MapStudies();
        app.MapSlides();
        app.MapTableUploads();
        app.MapHospital();
        app.MapPage<ContactsPage>(ContactsPage.Route).Allow(Staff);
        app.MapAct<ContactsPage>(ContactsPage.Route, "Name the contacts", ContactsPage.SaveAsync).Allow(Staff);
        app.MapResults();
        app.MapHospitalApi();
        return app;
    }
}
