namespace Lamella.Simulation;

/// <summary>A finished simulation with its data, whose report is written again after an addition. Nothing is trained.</summary>
internal sealed class FinishedSimulation : IDisposable
{
    private readonly List<SimulatedModel> models;
    private readonly SimulationOptions options;
    private readonly string dataSha256;

    /// <param name="data">The folder at which the paths of its maps start.</param>
    /// <param name="tried">The number of studies that its project has tried; null for the number that the report has.</param>
    /// <exception cref="LamellaException">The data have changed, or another run uses the results.</exception>
    public FinishedSimulation(string results, string data, int? tried = null)
    {
        TorchEngine.UseThreads(LearningOptions.Default.Threads);
        var study = Study.LoadResults(results, data).WithSlidesOf(results);
        Protocol = study.Protocol;
        options = SimulatedReports.Recall(results, data);
        if (tried is { } count)
            options = options with { CountTried = () => count };

        var seeds = OutputFolder.SeedsIn(Path.Combine(results, SimulatedReports.PlaceOf(Protocol, Protocol))).Distinct().Order().ToList();
        models = [.. study.EachModel().Select(model => new SimulatedModel(model, seeds, options))];
        dataSha256 = SimulatedReports.FindWidest(models).Fingerprint();
        Folder = OutputFolder.Open(results, new OutputFolder.Identity(Protocol.Study, study.ProtocolSha256, dataSha256));
    }

    public StudyProtocol Protocol { get; }

    public OutputFolder Folder { get; }

    /// <returns>The report's path.</returns>
    public string WriteReport()
    {
        var reports = new SimulatedReports(Protocol, Folder);
        var file = StudyFiles.Write(Folder.FullName, reports.Describe(models, dataSha256)).ReportFile;
        reports.Remember(options);
        return file;
    }

    public void Dispose() => Folder.Dispose();
}
