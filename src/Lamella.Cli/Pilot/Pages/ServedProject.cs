using Microsoft.AspNetCore.Http;

namespace Lamella.Cli;

/// <summary>
/// The project whose pages are open. Commands may change it meanwhile, so each request reads its study again. A study's pages lie
/// below <c>study-NUMBER</c>, and those of the command's own study also below no such part.
/// </summary>
/// <param name="opened">The study of the command.</param>
internal sealed class ServedProject(PilotFolder opened, PilotRequest request, CancellationToken stop)
{
    private const string Prefix = "study-";

    /// <summary>A page waits this long for a command that works in the project.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly Lock refreshing = new();

    public PilotProject Project => opened.Project;

    public PilotRequest Request => request;

    public bool IsUnconfined => request.IsUnconfined;

    public CancellationToken Stop => stop;

    /// <summary>Gets the address of a study's first page.</summary>
    public static string AddressOf(HttpContext call, PilotFolder study) =>
        $"/{call.Request.PathBase.Value!.Split('/')[1]}/{Prefix}{study.Number + 1}/";

    /// <summary>Moves the part of a request's path that names a study to its base.</summary>
    public static void Enter(HttpRequest request)
    {
        var part = request.Path.Value!.Split('/')[1];
        if (part.StartsWith(Prefix, StringComparison.Ordinal) && request.Path.StartsWithSegments($"/{part}", out var rest))
        {
            request.PathBase = request.PathBase.Add($"/{part}");
            request.Path = rest;
        }
    }

    /// <exception cref="LamellaException">The project has no such study.</exception>
    public PilotFolder FindFolder(HttpContext call)
    {
        if (call.Request.PathBase.Value!.Split('/') is not [_, _, var part])
            return opened;
        return Project.List().Find(study => part == $"{Prefix}{study.Number + 1}") ?? throw Problems.CreateNotFound();
    }

    /// <exception cref="LamellaException">The project has no such study, or it has no results now.</exception>
    public PilotStudy FindStudy(HttpContext call)
    {
        var folder = FindFolder(call);
        if (folder.IsFinished)
            return new PilotStudy(folder);

        throw new LamellaException(ErrorCodes.RequestRefused, "This study is being trained, or its training was stopped.",
            $"Reload the page when this command has finished: {folder.Command}");
    }

    /// <summary>Reserves the project for a change.</summary>
    /// <exception cref="LamellaException">A command is working in it.</exception>
    public async Task<IDisposable> ReserveAsync()
    {
        using var waiting = new CancellationTokenSource(Patience, TimeProvider.System);
        try
        {
            return await Project.ReserveAsync(TextWriter.Null, waiting.Token);
        }
        catch (OperationCanceledException)
        {
            const string Remedy = "Wait until it has finished, then try again.";
            throw new LamellaException(ErrorCodes.AlreadyRunning, "A command is working in this project.", Remedy);
        }
    }

    /// <summary>Brings a study's report up to date if that is possible now, and lists what a reader must know about its results.</summary>
    public List<string> Refresh(PilotStudy study)
    {
        using var turn = refreshing.EnterScope();
        using var reservation = Project.TryReserve();
        if (reservation is null)
            return ["A command is working in this project. Reload the page when it has finished."];

        string?[] notices = [study.UpdateReport(), DescribeChange(study)];
        return [.. notices.OfType<string>()];
    }

    /// <summary>Says that a study's data are not those of its training; null if they are.</summary>
    public static string? DescribeChange(PilotStudy study)
    {
        try
        {
            if (study.HasItsData())
                return null;
        }
        catch (LamellaException fault)
        {
            return $"These results are kept, but their data cannot be read. {fault.Fault} Correct the path or the file, and run: "
                + study.Folder.Command;
        }

        return "These results are from before your corrections of slides or of the table. If you undo those, all is as before. "
            + $"A new model would need its own tissue review. To train one, run: {study.Folder.Command}";
    }
}
