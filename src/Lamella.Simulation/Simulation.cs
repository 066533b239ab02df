namespace Lamella.Simulation;

/// <summary>
/// Runs studies with all sites in this process. Trains each site alone, the ensemble of the local models, every federated strategy, and a
/// pooled model; all from the same initial model, and all tested on every site's test patients.
/// </summary>
public static class Simulation
{
    /// <summary>
    /// Runs a study, or continues it: keeps finished arms, and resumes others after their last finished round or pass. A finished study
    /// does not change at all.
    /// </summary>
    /// <param name="options">Output folder, seeds and parallelism.</param>
    /// <exception cref="LamellaException">An error that the user can fix; no file is incomplete.</exception>
    public static async Task<StudyOutcome> RunAsync(Study study, SimulationOptions options, CancellationToken cancellation = default)
    {
        TorchEngine.UseCard(options.CudaRuntime);
        TorchEngine.UseThreads(LearningOptions.Default.Threads);
        var protocol = study.Protocol;
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Parallel, 1);
        // Seeds that the folder already contains stay in the results.
        var asked = options.Seeds.Count == 0 ? protocol.Seeds
            : protocol.Split is FoldSplit { Seed: null } folds ? folds.RunsOf(options.Seeds) : options.Seeds;
        var seeds = OutputFolder.SeedsIn(options.Output).Concat(asked);
        var loader = new StudyDataLoader(study, options.Progress);
        var data = seeds.Distinct().Order().ToDictionary(seed => seed, loader.Load);
        foreach (var note in data.Values.SelectMany(d => d.Sites).SelectMany(s => s.Notes.Select(n => $"{s.Site.Id}: {n}")).Distinct())
            options.Progress.WriteNote(note);
        foreach (var note in CohortOverlap.Describe([.. data.Values.First().Sites.Select(s => s.Cohort)]))
            options.Progress.WriteNote(note);

        if (data.Values.Any(d => d.Sites.All(s => s.Test.Count == 0)))
            throw new LamellaException(ErrorCodes.CohortEmpty, "No site has test patients.",
                "Raise split.testShare, or correct the test values in the sites' maps.");
        using var folder = OutputFolder.Open(options.Output,
            new OutputFolder.Identity(protocol.Study, study.ProtocolSha256, loader.Fingerprint()));
        var writer = new StudyWriter(study, options, folder, data);
        if (writer.ReadFinished() is { } finished)
        {
            options.Progress.WriteNote(
                $"The study in this folder is already finished, with the seeds {string.Join(", ", data.Keys)}. Nothing was changed.");
            return finished;
        }

        loader.PrepareBags(data.Values, cancellation);
        using var bags = new BagCache(options.BagCacheMegabytes);
        using var gate = new SemaphoreSlim(options.Parallel);
        if (protocol.Tune is { } choice)
            options.Progress.WriteNote($"Each model chooses among {choice.Settings.Length + 1} settings on its training patients: "
                + $"{(choice.Settings.Length + 1) * choice.Folds * data.Count:N0} trainings of each before the {data.Count:N0} that "
                + "count.");
        options.Progress.OnPlanned(data.Count * UnitsOfSeed(protocol));
        var trainer = new ArmTrainer(options, gate, bags);
        if (protocol.Tune is null)
            await trainer.TrainAsync(study, data, folder, ArmSelection.All, cancellation);
        foreach (var (seed, seedData) in data)
        {
            if (protocol.Tune is { } tune)
                await new SettingTuner(study, tune, folder, trainer).TrainAsync(seed, cancellation);
            if (protocol.Baselines.Ensemble)
                EnsembleArm.Score(protocol, seed, folder);
            await new LeftOutArm(study, folder, trainer).TrainAsync(seed, seedData, cancellation);
        }

        return writer.Write();
    }

    /// <summary>Counts the rounds and passes of a seed, for the progress bar.</summary>
    private static int UnitsOfSeed(StudyProtocol protocol) => ArmTrainer.Units(protocol) + LeftOutArm.Units(protocol)
        + (SettingTuner.SettingsOf(protocol).Sum(s => ArmTrainer.Units(s.ApplyTo(protocol), isPart: true)) * protocol.Tune?.Folds ?? 0);
}
