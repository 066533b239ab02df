using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Takes the studies of a series from the raw files to their reports, by the commands that a researcher types.</summary>
/// <param name="folder">The folder for data, drafts, results and the log of all commands.</param>
internal sealed class SeriesRunner(StudySeries series, string folder, bool isDeployed) : IAsyncDisposable
{
    private static readonly TimeSpan MaxTime = TimeSpan.FromHours(1);

    private PreparedData? data;
    private StudyFederation? federation;
    private string? failed;

    /// <summary>Runs the next study. An error becomes its result, so that other series still run.</summary>
    public async Task<StudyResult> RunAsync(OrdinaryStudy study, CancellationToken cancellation)
    {
        if (RealData.Find(series.Source) is not { } source)
            return new StudyResult(study.Name, StudyEnd.Skipped, [$"The folder {series.Source} is missing. Set LAMELLA_DATA."]);
        if (failed is not null)
            return new StudyResult(study.Name, StudyEnd.Failed, [$"It follows the study '{failed}', which failed."]);
        var (watch, output, error) = (Stopwatch.StartNew(), Console.Out, Console.Error);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(MaxTime);
        await using var log = new StreamWriter(Path.Combine(Directory.CreateDirectory(folder).FullName, study.Name + ".log"));
        log.AutoFlush = true;

        // Some commands print to the console itself.
        Console.SetOut(log);
        Console.SetError(Console.Out);
        try
        {
            var check = await RunAsync(study, source, new DemoTerminal(Console.Out), limit.Token);
            var time = watch.Elapsed;
            check = check with { Baseline = study.Baseline?.Measure(data!.Folder) };
            return StudyResult.Of(study.Name, check, time, study.Targets);
        }
        catch (Exception fault) when (!cancellation.IsCancellationRequested)
        {
            failed = study.Name;
            Console.WriteLine(fault);
            var reason = limit.IsCancellationRequested ? $"It took more than {MaxTime.TotalMinutes} minutes." : fault.Message;
            return new StudyResult(study.Name, StudyEnd.Failed, [reason]) { Time = watch.Elapsed };
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
        }
    }

    public ValueTask DisposeAsync() => federation?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task<ReportCheck> RunAsync(OrdinaryStudy study, string source, DemoTerminal terminal, CancellationToken cancellation)
    {
        data ??= await series.PrepareAsync(new RawData(source, Path.Combine(folder, "data"), terminal, cancellation));
        var draft = new DraftedStudy(Cli.Commands.All, Path.Combine(folder, study.Name + ".yaml"), data.Folder);
        terminal.Show(draft.Draft([.. data.Options, .. study.Options]));
        if (study.IsFromAnswers)
            AnswersBenchmark.Redraft(draft, new DraftChoices { Agreement = true }, seed: 1);
        var audit = await terminal.ShowAsync(cancellation, "study", "check", draft.File, "--data", draft.Data);
        var results = Path.Combine(folder, study.Name + "-results");
        string[] simulate = ["simulate", draft.File, "--data", draft.Data, "--policy", DefaultPolicy.Name];
        if (!isDeployed)
        {
            await terminal.ShowAsync(cancellation, [.. simulate, "--out", results]);
            return ReportCheck.Read(results, results) with { Audit = audit };
        }

        federation ??= await StudyFederation.StartAsync(Path.Combine(folder, "federation"), draft, cancellation);
        await federation.RunAsync(draft, results, terminal, cancellation);

        // Sites store no predictions. A simulation with their secret draws trains the same models, and writes them.
        var replay = Path.Combine(folder, study.Name + "-replay");
        await terminal.ShowAsync(cancellation, [.. simulate, "--draws-of", federation.SitesFolder, "--out", replay]);
        return ReportCheck.Read(results, replay) with { Audit = audit };
    }
}
