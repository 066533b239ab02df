namespace Lamella.Simulation;

/// <summary>Brings the report of a finished simulation up to date. Nothing is trained.</summary>
internal static class FinishedSimulation
{
    /// <summary>Writes the report again if a cohort or a tissue answer has changed since, or if it was never cleared.</summary>
    /// <param name="findData">Finds the folder at which the paths of its maps start.</param>
    /// <exception cref="LamellaException">The data have changed, or another run uses the results.</exception>
    public static void ReportAdditions(string results, Func<string> findData)
    {
        if (IsOutdated(results))
            WriteReport(results, findData(), tried: null);
    }

    /// <summary>Lets the report state how many studies its project has tried. No figure changes, so no earlier report is kept.</summary>
    /// <inheritdoc cref="ReportAdditions"/>
    public static void ReportTried(string results, Func<string> findData, int tried)
    {
        var options = SimulatedReports.Recall(results, data: "");
        if (tried < 2 || options.TriedStudies == tried)
            return;
        if (StudyFiles.Revise(results, ResultsProtocol.Read(results), course => course with { TriedStudies = tried }))
            SimulatedReports.Remember(options with { TriedStudies = tried });
        else
            WriteReport(results, findData(), tried);
    }

    private static bool IsOutdated(string results) => !SimulatedReports.HasAdditions(results) || SharingNote.OffersUnclearedFiles(results);

    /// <param name="tried">The number of studies that its project has tried; null for the number that the report has.</param>
    private static void WriteReport(string results, string data, int? tried)
    {
        TorchEngine.UseThreads(LearningOptions.Default.Threads);
        var study = Study.LoadResults(results, data).WithSlidesOf(results).Shared();
        var protocol = study.Protocol;
        var content = new StudyContent(study);
        using var folder = OutputFolder.Open(results, study, content);

        var options = SimulatedReports.Recall(results, data);
        options = options with { TriedStudies = tried ?? options.TriedStudies };
        var seeds = OutputFolder.SeedsIn(Path.Combine(results, SimulatedReports.PlaceOf(protocol, protocol))).Distinct().Order().ToList();
        var models = study.EachModel().Select(model => new SimulatedModel(model, seeds, options)).ToList();
        var reports = new SimulatedReports(protocol, folder);

        // The report of an earlier release may have other figures.
        var keepsEarlier = IsOutdated(results) || OutputFolder.ReadIdentity(results)!.ContentSha256 is null;
        reports.Write(reports.Describe(models, content.Sha256), keepsEarlier);
        SimulatedReports.Remember(options);
    }
}
