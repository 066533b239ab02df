using System.CommandLine;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Site;

/// <summary><c>site</c>: manages a hospital's site. Each of its commands has a class of its own.</summary>
internal static class SiteVerb
{
    /// <summary>After this time, a command says that it still waits.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    public static Command Create() => new("site", "Join a federation, run a hospital's site, and decide on studies.")
    {
        SiteJoinVerb.Create(),
        SiteRejoinVerb.Create(),
        SiteMoveVerbs.CreateFollow(),
        SiteRunVerb.Create(),
        SiteStatusVerb.Create(),
        SiteHealthVerb.Create(),
        SiteRollCallVerb.Create(),
        SitePolicyVerb.Create(),
        SiteContactsVerb.Create(),
        SiteCohortVerb.Create(),
        SiteMoveVerbs.CreateConfirm(),
        SiteQuestionVerbs.CreateList(),
        SiteQuestionVerbs.CreateAnswer(),
        SiteCheckVerb.Create(),
        SiteReviewVerb.Create(),
        SiteRosterVerb.Create(),
        SiteApproveVerb.Create(),
        SiteRecipientVerb.Create(),
        SiteAnswerVerb.Create("reject", "Reject a study.", StudyAnswerKind.Refuse),
        SiteAnswerVerb.Create("request-change", "Ask for a change to a study, without rejecting it.", StudyAnswerKind.RequestChange),
        SiteAnswerVerb.Create("revoke",
            "Revoke the approval of a study. Its work stops at once, even without a connection.", StudyAnswerKind.Revoke),
        SitePauseVerb.Create("pause", "Pause new work until 'resume'. Running work continues.", pause: true),
        SitePauseVerb.Create("resume", "Resume new work.", pause: false),
        SiteResultVerb.Create(),
        SitePredictVerb.Create(),
        SitePredictionsVerb.Create(),
        SiteExplainVerb.Create(),
        SiteReviewTilesVerb.Create(),
        SiteEgressVerb.Create(),
        SitePurgeVerb.Create(),
        SiteDoctorVerb.Create(),
    };

    /// <param name="others">Verbs of other projects, such as the console's.</param>
    public static Command Create(IEnumerable<Command> others)
    {
        var command = Create();
        foreach (var verb in others)
            command.Add(verb);
        return command;
    }

    internal static Argument<string> Folder() => new("folder") { Description = "The site's folder." };

    internal static Argument<string> Study() =>
        new("study") { Description = "The study's short name, or the first digits of its hash." };

    /// <summary>Asks for a confirmation at the terminal; without a terminal, returns false.</summary>
    internal static bool Confirms(string question, TextWriter output)
    {
        if (Console.IsInputRedirected || Console.IsOutputRedirected || output != Console.Out)
            return false;
        output.Write($"{question} (yes/no) ");
        return Console.ReadLine()?.Trim() is "yes" or "y";
    }

    /// <summary>Opens the folder of a site that has joined.</summary>
    /// <exception cref="LamellaException">The folder contains no site.</exception>
    internal static SiteFolder Open(string folder) => SiteIdentity.Exists(Path.Combine(folder, SiteFolder.IdentityName))
        ? new SiteFolder(folder)
        : throw new LamellaException(ErrorCodes.IdentityUnusable, $"'{folder}' does not contain a site.",
            $"Join the federation first: ./lamella site join {ShellWord.Quote(folder)}");

    /// <summary>Creates a client for the running site.</summary>
    public static LocalClient Ask(string folder) => new(Open(folder).Socket,
        $"./lamella site run {ShellWord.Quote(folder)}. If that fails: ./lamella site doctor {ShellWord.Quote(folder)}");

    /// <summary>Gets the job of a blinded tile review from a site, which may be stopped.</summary>
    /// <exception cref="LamellaException">The site has no data of the study, or its tiles cannot be reviewed.</exception>
    public static Task<TilesJob> CreateTilesJobAsync(string folder, TileReviewRequest request, CancellationToken cancellation) =>
        DoAsync(folder, "tile-jobs", request, people => people.CreateTilesJobAsync(request), cancellation);

    /// <summary>Sends a command to the running site, or runs it in this process if the site is stopped.</summary>
    /// <param name="route">The route of a running site.</param>
    /// <param name="action">The same command for a stopped site.</param>
    internal static Task<T> DoAsync<T>(string folder, string route, object request, Func<SiteAdministration, Task<T>> action,
        CancellationToken cancellation) => DoAsync<SiteAdministration, T>(folder, route, request, action, cancellation);

    /// <summary>Sends a command to the running site, or runs it with a service in this process if the site is stopped.</summary>
    internal static async Task<T> DoAsync<TService, T>(string folder, string route, object request, Func<TService, Task<T>> action,
        CancellationToken cancellation)
        where TService : notnull
    {
        using var client = Ask(folder);
        var answer = await client.IsRunningAsync(cancellation)
            ? client.PostAsync<T>(route, request, cancellation)
            : WithStoppedAsync(folder, services => action(services.GetRequiredService<TService>()));
        if (await Task.WhenAny(answer, Task.Delay(Patience, cancellation)) != answer)
            Console.Error.WriteLine("Still waiting. Large data take a while, and on a cluster the job may wait in the queue.");
        return await answer;
    }

    /// <summary>Opens a stopped site for one command.</summary>
    internal static async Task<T> WithStoppedAsync<T>(string folder, Func<IServiceProvider, Task<T>> action)
    {
        _ = Open(folder);
        await using var services = new ServiceCollection().AddStoppedSite(o => o.Folder = folder).BuildServiceProvider();
        return await action(services);
    }

    /// <summary>Finds a study by its short name or the first digits of its hash; the site may be stopped.</summary>
    /// <param name="isStrict">Whether a name that several studies have is refused, even if only one of them is open.</param>
    internal static async Task<(string Hash, string Name)> FindStudyAsync(string folder, string name, CancellationToken cancellation,
        bool isStrict = false)
    {
        using var client = Ask(folder);
        if (await client.IsRunningAsync(cancellation))
        {
            var found = StudyNamed(await client.GetSiteAsync(cancellation), name, isStrict);
            return (found.Study, found.Name);
        }

        return await WithStoppedAsync(folder, services => services.GetRequiredService<ISiteAccess>().RunAsync(agent =>
        {
            var study = SiteStudy.Find(agent.View, services.GetRequiredService<SiteIdentity>().Site, name,
                "Start the site, then list its studies: ./lamella site status FOLDER", isStrict);
            return (study.Study, study.Protocol.Study);
        }));
    }

    /// <summary>Finds a study among those of a running site.</summary>
    internal static SiteStudy StudyNamed(SiteStatus status, string name, bool isStrict = false)
    {
        var hash = StudyNames.Find(status.ListNames(), name, $"Site {status.Site} has no study '{name}'.", status.IsConnected
            ? "List the studies: ./lamella site status FOLDER" : "The site is not connected: ./lamella site health FOLDER", isStrict);
        return status.Studies.First(s => s.Study == hash);
    }

    /// <summary>Shows a problem of a running site.</summary>
    internal static void ShowProblem(HealthFinding problem, TextWriter output) => output.WriteLine(TerminalAlert.In(output,
        $"{(problem.Verdict == HealthVerdict.Fail ? "PROBLEM" : "WARNING")}  {problem.Check}: {problem.Describe()}"));

    /// <summary>Warns if patients who have withdrawn consent may be included again.</summary>
    internal static void WarnOfLostRecords(SiteStatus status, TextWriter output)
    {
        foreach (var problem in status.Health.Where(finding => finding.Code == ErrorCodes.RecordsMissing))
            ShowProblem(problem, output);
    }
}
