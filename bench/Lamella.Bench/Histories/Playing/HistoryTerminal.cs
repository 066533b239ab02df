namespace Lamella.Bench;

/// <summary>Types a history's commands, which must all succeed, and notes its steps. The output goes to <c>commands.txt</c>.</summary>
internal sealed class HistoryTerminal(string folder, CancellationToken cancellation)
{
    /// <summary>A command that takes longer is taken to wait for ever.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly List<string> lines = [];
    private readonly Lock logging = new();

    public IReadOnlyList<string> Lines => lines;

    public void Note(string line) => lines.Add(Shorten(line));

    /// <summary>Runs one command, or several at once, in this process.</summary>
    /// <exception cref="HistoryException">A command has failed.</exception>
    public async Task TypeAsync(params IReadOnlyList<string[]> commands)
    {
        Note(string.Join(" & ", commands.Select(Spell)));
        var ended = await Task.WhenAll(commands.Select(words => RunAsync(words, CancellationToken.None)));
        if (Array.Find(ended, command => command.Exit != 0) is { } failed)
            throw Refuse(failed);
    }

    /// <summary>Starts a command, and interrupts it after some changes of files, unless it has ended by then.</summary>
    /// <remarks>Unlike a time, that count means about the same moment on each machine.</remarks>
    /// <param name="kills">Whether a process gets SIGKILL. Otherwise the command is cancelled, as by Ctrl-C.</param>
    public async Task InterruptAsync(string[] words, int changeCount, bool kills)
    {
        Note($"{Spell(words)}   # {(kills ? "killed" : "cancelled")} at change {changeCount} of a file");
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var watcher = Watch(changeCount, reached);
        if (kills)
        {
            using var process = LamellaProcess.Start(words);
            await Task.WhenAny(reached.Task, process.WaitAsync()).WaitAsync(cancellation);
            await process.KillAsync();
            return;
        }

        using var stop = new CancellationTokenSource();
        var running = RunAsync(words, stop.Token);
        await Task.WhenAny(reached.Task, running);
        await stop.CancelAsync();
        var ended = await running;
        if (ended.Exit is not (0 or 2))
            throw Refuse(ended);
    }

    private static string Spell(string[] words) => $"./lamella {string.Join(' ', words.Select(ShellWord.Quote))}";

    private string Shorten(string text) => text.Replace(folder + Path.DirectorySeparatorChar, "");

    private HistoryException Refuse(TypedCommand command) =>
        new(HistoryError.FailedCommand, Shorten($"Exit code {command.Exit}: {command.Error}"));

    private FileSystemWatcher Watch(int changeCount, TaskCompletionSource reached)
    {
        var left = changeCount;
        var watcher = new FileSystemWatcher(folder) { IncludeSubdirectories = true };
        watcher.Created += Count;
        watcher.Renamed += Count;
        watcher.Deleted += Count;
        watcher.EnableRaisingEvents = true;
        return watcher;

        void Count(object sender, FileSystemEventArgs change)
        {
            if (Interlocked.Decrement(ref left) == 0)
                reached.SetResult();
        }
    }

    private async Task<TypedCommand> RunAsync(string[] words, CancellationToken interruption)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, interruption);
        stop.CancelAfter(Patience);
        using var text = new StringWriter();
        var output = TextWriter.Synchronized(text);
        var watch = System.Diagnostics.Stopwatch.StartNew();

        // A command computes before it first awaits, so it needs a thread of its own to overlap with another.
        var exit = await Task.Factory.StartNew(
            () => Lamella.Commands.CommandRunner.RunAsync(Cli.Commands.All(), words, output, output, stop.Token),
            cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap();
        cancellation.ThrowIfCancellationRequested();

        var command = new TypedCommand(Spell(words), exit, $"{text}");
        var entry = $"$ {command.Line}\n{command.Output}exit code {exit} after {watch.Elapsed.TotalSeconds:0.00} s\n\n";
        lock (logging)
            File.AppendAllText(Path.Combine(Directory.CreateDirectory(folder).FullName, "commands.txt"), entry);
        return command;
    }
}
