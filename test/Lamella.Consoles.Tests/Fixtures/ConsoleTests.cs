using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Lamella.Consoles.Tests;

/// <summary>
/// Tests with a coordinator, the site <c>north</c>, a proposed study and the web programs, all in this process on real sockets. The
/// hospital's table is a German export.
/// </summary>
public abstract class ConsoleTests : FolderTests, IAsyncLifetime
{
    protected const string Protocol = """
        study: small
        title: Grade and response
        seeds: [1]
        sites: [{id: north}]
        dictionary:
          - {name: age, meaning: age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
          - {name: grade, type: code, codes: [G1, G2, G3], knownAt: diagnosis}
          - {name: response, type: code, codes: ["no", "yes"], knownAt: later}
        task: {kind: binary, outcome: response, positive: "yes"}
        inputs: {clinical: [age, grade], standardise: declared}
        split: {kind: column}
        model: {head: logistic}
        training: {rounds: 3, roundSteps: 2, batch: 16, optimiser: {kind: sgd, learningRate: 0.1}}
        strategies: [{kind: fedavg}]
        reporting: {bootstrap: 20, minimumCell: 5}
        """;

    private readonly Stack<IAsyncDisposable> hosts = [];
    private readonly List<IDisposable> kept = [];
    private WebApplication site = null!;

    internal TestLog Log { get; } = new();

    /// <summary>Gets the clock of the consoles.</summary>
    protected ShiftedTime Time { get; } = new();

    protected virtual TimeProvider CoordinatorTime => TimeProvider.System;

    internal RunningCoordinator Coordinator { get; private set; } = null!;

    protected string CoordinatorFolder => PathOf("c");

    internal SiteFolder Site => new(PathOf("north"));

    internal SiteHost SiteHost => site.Services.GetRequiredService<SiteHost>();

    /// <summary>Gets the address of the study's page in both consoles.</summary>
    protected string Study { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        var address = $"127.0.0.1:{Ports.FindFree()}";
        await Terminal.DoAsync("coordinator", "init", CoordinatorFolder, "--federation", "test", "--address", address, "--listen", address);
        await StartCoordinatorAsync();
        var north = new SiteId("north");
        await Coordinator.AdmitAsync(north, await Terminal.JoinAsync(Site.FullName, Coordinator.Invite(north).Code));
        OpenPolicy.Write(Site.Policy);
        Directory.CreateDirectory(PathOf("data", "slides", "Smith"));
        await File.WriteAllLinesAsync(PathOf("data", "export.csv"), Enumerable.Range(1, 48).Select(i =>
            $"F-{i:000};Name {i};{(i % 12 == 0 ? "k.A." : $"{35 + i},5")};{1 + (i % 3)};"
            + $"{(i * 5 % 7 > 3 ? "ja" : "nein")};{(i % 4 == 3 ? "B" : "A")}")
            .Prepend("Fallnummer;Name;Alter;Grad;Ansprechen;Gruppe"));
        await StartSiteAsync();
        await File.WriteAllTextAsync(PathOf("study.yaml"), Protocol);
        await Terminal.DoAsync("study", "propose", PathOf("study.yaml"), "--at", CoordinatorFolder, "--purpose", "a test",
            "--by", "Test researcher");
        Study = $"/studies/{Readable.Hash(Coordinator.State.Studies.Keys.Single())}";
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 1);
    }

    public async ValueTask DisposeAsync()
    {
        kept.ForEach(part => part.Dispose());
        foreach (var host in hosts)
            await host.DisposeAsync();
        await Coordinator.DisposeAsync();
        Dispose();
        GC.SuppressFinalize(this);
        Assert.DoesNotContain(Log.Messages, message => message.Level >= LogLevel.Error);
    }

    protected async Task RestartCoordinatorAsync(Func<Task> meanwhile)
    {
        await Coordinator.DisposeAsync();
        await meanwhile();
        await StartCoordinatorAsync();
    }

    protected async Task StartSiteAsync() => site = await StartSiteAsync(Site, PathOf("data"));

    /// <summary>Admits and starts a further hospital. It keeps the starting policy, except that its worker needs no sandbox.</summary>
    protected async Task AddSiteAsync(string name, string data)
    {
        var id = new SiteId(name);
        var folder = new SiteFolder(PathOf(name));
        await Coordinator.AdmitAsync(id, await Terminal.JoinAsync(folder.FullName, Coordinator.Invite(id).Code));
        await File.WriteAllTextAsync(folder.Policy, (await File.ReadAllTextAsync(folder.Policy)).Replace("required", "optional"));
        await StartSiteAsync(folder, data);
        await Eventually.HoldsAsync(() => Coordinator.Connected.Contains(id));
    }

    protected ValueTask StopSiteAsync() => StopAsync(site);

    protected ValueTask StopAsync(WebApplication app) => hosts.OfType<Running>().Single(host => host.App == app).DisposeAsync();

    /// <summary>Starts a console with an account for each role, and those that are named.</summary>
    /// <param name="more">Further accounts with a role each; null: no account at all.</param>
    internal async Task<RunningConsole> StartAsync(ConsoleKind kind, Func<ConsoleOptions, ConsoleOptions>? configure = null,
        params (string Account, string Role)[]? more)
    {
        var isSite = kind == SiteConsole.Kind;
        var options = new ConsoleOptions(isSite ? Site.FullName : CoordinatorFolder, Terminal.ChooseAddress());
        options = configure?.Invoke(options) ?? options;
        var links = (more is null ? [] : kind.Everyone.Select(role => (Account: role, Role: role)).Concat(more))
            .ToDictionary(p => p.Account, p => DemoAccounts.Create(options, p.Account, $"Test {p.Account}", p.Role));
        var builder = ConsoleProgram.CreateBuilder(kind, options);
        builder.Logging.AddFilter("Microsoft", LogLevel.Warning).AddProvider(Log);
        builder.Services.AddSingleton<TimeProvider>(Time).AddSingleton<Rehearser>(StudyRehearseVerb.RunAsync);
        var app = isSite ? SiteConsole.Build(builder) : CoordinatorConsole.Build(builder);
        await app.StartConsoleAsync(CancellationToken.None);
        hosts.Push(new Running(app));
        return new RunningConsole(app, options, links, Keep);
    }

    protected async Task<WebApplication> StartViewerAsync()
    {
        var app = ViewerProgram.Build(ViewerProgram.CreateBuilder(Site.FullName, Terminal.ChooseAddress()));
        await app.ListenAsync(CancellationToken.None);
        kept.Add(ViewerProgram.Announce(app));
        hosts.Push(new Running(app));
        return app;
    }

    protected T Keep<T>(T part)
        where T : IDisposable
    {
        kept.Add(part);
        return part;
    }

    /// <summary>Asks a question, and waits until the hospital has it.</summary>
    protected async Task PutQuestionAsync(string text)
    {
        await File.WriteAllTextAsync(PathOf("question.yaml"), text);
        await Terminal.DoAsync("study", "ask", PathOf("question.yaml"), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        var name = QuestionFile.Parse(text, "the question").Study;
        await Eventually.HoldsAsync(async () => (await Terminal.DoAsync("site", "questions", Site.FullName)).Contains($"Question {name} "));
    }

    /// <summary>Checks a study with a cohort, and approves it with all that it asks for.</summary>
    internal async Task ApproveWithCohortAsync(ConsoleVisitor steward, string study, string cohort)
    {
        var page = $"/studies/{study}";
        await steward.SendAsync(page, $"{page}/check", ("cohort", cohort));
        await Eventually.HoldsAsync(async () => !(await steward.ReadAsync(page)).Contains("continues by itself"));
        var metrics = (await SiteHost.GetStudyAsync(study)).Metrics.Select(metric => ("metrics", metric));
        Assert.Contains("Approved and signed", (await steward.SendAsync(page, $"{page}/approval", [.. metrics])).Page);
    }

    /// <summary>Matches the table with all its codes, and waits for the check.</summary>
    internal async Task MatchAsync(ConsoleVisitor steward, params (string, string)[] more)
    {
        await steward.SendAsync($"{Study}/map?table=export.csv", $"{Study}/map",
            [.. more, ("patient", "Fallnummer"), ("column age", "Alter"),
            ("code 0 2 age", "?"), ("column grade", "Grad"), ("code 0 3 grade", "=G1"), ("code 1 3 grade", "=G2"),
            ("code 2 3 grade", "=G3"),
            ("column response", "Ansprechen"), ("code 0 4 response", "=yes"), ("code 1 4 response", "=no"),
            ("column training or test", "Gruppe"), ("code 0 5 training or test", "=train"), ("code 1 5 training or test", "=test")]);
        await Eventually.HoldsAsync(async () => !(await steward.ReadAsync(Study)).Contains("continues by itself"));
    }

    private async Task<WebApplication> StartSiteAsync(SiteFolder folder, string data)
    {
        var app = await InProcessSiteHost.StartAsync(folder, data);
        hosts.Push(new Running(app));
        return app;
    }

    private async Task StartCoordinatorAsync() =>
        Coordinator = await RunningCoordinator.StartAsync(Lamella.Coordinator.CoordinatorFolder.Open(CoordinatorFolder), CoordinatorTime);

    internal sealed record RunningConsole(WebApplication App, ConsoleOptions Options, Dictionary<string, Uri> Links,
        Func<ConsoleVisitor, ConsoleVisitor> Keep)
    {
        internal async Task<ConsoleVisitor> EnterAsync(string account, bool followsRedirects = true)
        {
            var person = Keep(await ConsoleVisitor.EnterAsync(Links[account], followsRedirects));
            person.Inspect = TerminalWords.RequireNone;
            return person;
        }

        internal ConsoleVisitor Visit(bool followsRedirects = true) => Keep(new ConsoleVisitor(Options.Address.Url, followsRedirects));

        public string ReadActs() => File.ReadAllText(Path.Combine(Options.State, "acts.log"));
    }

    /// <summary>The system's clock, with a date that a test can move.</summary>
    protected sealed class ShiftedTime : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        /// <summary>Gets or sets the clock of new timers; null: the system's.</summary>
        internal ManualTime? Timers { get; set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            (Timers ?? System).CreateTimer(callback, state, dueTime, period);

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;
    }

    private sealed class Running(WebApplication app) : IAsyncDisposable
    {
        private bool isStopped;

        public WebApplication App => app;

        public async ValueTask DisposeAsync()
        {
            if (Interlocked.Exchange(ref isStopped, true))
                return;
            await app.StopLocalAsync();
            await app.DisposeAsync();
        }
    }
}
