namespace Lamella.Cli;

/// <summary>
/// All studies of a pilot. The first is the pilot's own folder. Each further outcome or encoder has a folder below it, which is a pilot
/// too, so every command that takes a pilot takes each study.
/// </summary>
internal sealed class PilotProject
{
    private const string StudiesName = "studies";

    private PilotProject(PilotFolder first) => First = first;

    public PilotFolder First { get; }

    /// <summary>Gets the project of which a folder is the first or a further study.</summary>
    public static PilotProject Of(PilotFolder study)
    {
        var parent = new DirectoryInfo(study.FullName).Parent;
        var above = parent is { Name: StudiesName, Parent: { } root } ? PilotFolder.Find(root.FullName) : null;
        return new PilotProject(above ?? study);
    }

    public string PlaceOf(string name) => Path.Combine(First.PathOf(StudiesName), name);

    /// <summary>Lists the studies in the order in which they were begun, finished or not.</summary>
    public List<PilotFolder> List()
    {
        var further = new DirectoryInfo(First.PathOf(StudiesName));
        var folders = further.Exists ? further.GetDirectories() : [];
        var studies = folders.Select(study => PilotFolder.Find(study.FullName)).OfType<PilotFolder>();
        return [First, .. studies.OrderBy(study => study.Read().Number).ThenBy(study => study.FullName, StringComparer.Ordinal)];
    }

    public List<PilotFolder> ListFinished() => List().FindAll(study => study.IsFinished);

    /// <summary>Lists every study that was run to its end, also those whose results were replaced.</summary>
    /// <exception cref="LamellaException">A protocol among the results is damaged.</exception>
    public List<ProjectStudy> ListRun()
    {
        var run = new List<ProjectStudy>();
        foreach (var study in List())
        {
            var finished = study.ListReplaced().Prepend(study.Results)
                .Where(results => File.Exists(Path.Combine(results, ResultsFile.ResultsName)));
            run.AddRange(finished.Select(results => new ProjectStudy(study, results, ResultsProtocol.Read(results))));
        }

        return run;
    }

    /// <summary>Counts the different studies that were run. New slides for the same question make no further one.</summary>
    /// <param name="running">A study that is being trained, and counts too; null for none.</param>
    public int CountTried(PilotFolder? running = null)
    {
        var all = ListRun();
        if (running is not null)
            all.Add(new ProjectStudy(running, running.Results, ProtocolReader.ReadOrThrow(running.Protocol)));
        return all.DistinctBy(study => study.Question).Count();
    }

    /// <summary>Writes each report again that counts fewer studies than the project has tried.</summary>
    public void UpdateReports(PilotTerminal terminal)
    {
        var tried = CountTried();
        foreach (var study in tried > 1 ? ListFinished() : [])
        {
            if (SimulatedReports.Recall(study.Results, data: "").CountTried() == tried)
                continue;

            try
            {
                using var finished = new FinishedSimulation(study.Results, study.FindData(), tried);
                finished.WriteReport();
            }
            catch (LamellaException fault)
            {
                terminal.Say($"The report in {study.Results} does not count the later studies. {fault.Fault}");
            }
        }
    }
}

/// <summary>The results of one study of a project.</summary>
internal sealed record ProjectStudy(PilotFolder Folder, string Results, StudyProtocol Protocol)
{
    public bool IsReplaced => Results != Folder.Results;

    /// <summary>Gets what tells it from other studies: its folder, outcome, predictors, criteria and kind of features.</summary>
    public string Question =>
        ProtocolEncoding.EncodeText(new { Folder.FullName, Protocol.Task, Protocol.Inputs.Clinical, Protocol.Include, Features });

    /// <summary>A first look and its sequel have the same encoder, and are one study.</summary>
    private string? Features => Protocol.Inputs.Bags?.Extraction?.EncoderSha256 ?? Protocol.Inputs.Bags?.ContractSha256;
}
