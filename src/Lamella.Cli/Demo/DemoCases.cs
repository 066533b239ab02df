namespace Lamella.Cli;

/// <summary>
/// Shows on one hospital's slides what the federated model and each hospital's own look at. A real hospital has only its own model beside
/// the federated one.
/// </summary>
internal static class DemoCases
{
    private const int Patients = 12;

    /// <summary>Writes the page while the sites' folders exist.</summary>
    /// <returns>The path of the page.</returns>
    public static Task<string> WriteAsync(DemoFolder folder, SiteId site, CancellationToken cancellation)
    {
        KeepOwnModels(folder);
        return DrawAsync(folder, folder.FullName, site, cancellation);
    }

    /// <summary>Writes the page from results that contain the hospitals' own models.</summary>
    /// <returns>The path of the page.</returns>
    public static async Task<string> DrawAsync(DemoFolder folder, string results, SiteId site, CancellationToken cancellation)
    {
        var study = Study.LoadResults(results, folder.Data);
        var job = ExplainJobBuilder.From(StudyExplainer.CreateJob(study, results, site, seed: null, folder.Cases))
            .WithPage(Patients, regions: null, new PageChoices()).Build();

        // The demo has painted these slides itself, so it also runs where there is no sandbox.
        await ConfinedWorker.ApplyAsync(job, isUnconfined: !ConfinedWorker.HasSandbox, cancellation);
        return Path.Combine(job.Output, CasesJob.Page);
    }

    /// <summary>
    /// Keeps each hospital's own model, its draws and its roster, so that the results can be explained later like those of a simulation.
    /// Real hospitals give none of these away.
    /// </summary>
    private static void KeepOwnModels(DemoFolder folder)
    {
        var study = Study.Load(folder.Protocol, folder.Data);
        var (seed, primary) = (study.Protocol.Seeds[0], StudyFiles.ModelOf(folder.FullName, study.Protocol)!);
        KeepOwnModels(folder, study, new RunId(study.ProtocolSha256, primary, seed), folder.FullName);
        foreach (var name in study.Protocol.Strategies.Select(s => s.Name))
            KeepOwnModels(folder, study, new RunId(study.ProtocolSha256, name, seed), folder.ResultsOf(name));
    }

    private static void KeepOwnModels(DemoFolder folder, Study study, RunId run, string results)
    {
        foreach (var site in study.TrainingSites)
        {
            var own = new SiteFolder(Path.Combine(folder.Hosts, site.Value));
            File.Copy(Path.Combine(new JobFolder(own.JobsOf(study.ProtocolSha256)).LocalOf(study.Protocol, run), JobFolder.LocalModel),
                ResultsModels.FileOf(results, ArmNames.Local(site), null, run.Seed), overwrite: true);
            var draws = Path.Combine(results, Study.DrawsName, site.Value, SiteFolder.StudiesName);
            Directory.CreateDirectory(draws);
            File.Copy(StudySecrets.FileOf(own.Studies, study.ProtocolSha256), StudySecrets.FileOf(draws, study.ProtocolSha256),
                overwrite: true);
            var roster = new StudyRosters(own).Find(study.ProtocolSha256)?.Roster;
            roster?.Write(SimulatedRosters.FileOf(results, site));
        }
    }
}
