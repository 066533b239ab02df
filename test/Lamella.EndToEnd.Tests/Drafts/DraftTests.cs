namespace Lamella.EndToEnd.Tests;

/// <summary>Tests of studies as <c>study new</c> drafts them.</summary>
public abstract class DraftTests : FolderTests
{
    /// <summary>A network's rounds for bags in which the lesion is easy to find.</summary>
    protected static readonly string[] ShortNetwork = ["models.network.training.rounds=6"];

    internal DraftedStudy Create(string? data = null, string name = "small") =>
        new(Cli.Commands.All, PathOf(name + ".yaml"), data ?? Folder);

    internal DraftedStudy Draft(RandomConsortium consortium, params string[] options)
    {
        var study = Create();
        study.Draft([.. consortium.Write(Folder), .. options]);
        return study;
    }

    /// <summary>Ordinary hospitals with slides; the seed's remainder by 4 is the task.</summary>
    internal static RandomConsortium WithSlides(ulong seed, params int[] sizes) =>
        new(seed) { Sizes = sizes, HasBags = true, HasOddHospitals = false };

    internal Task<StudyOutcome> SimulateAsync(DraftedStudy study, params string[] settings) => Lamella.Simulation.Simulation.RunAsync(
        Study.Load(study.File, study.Data, ["reporting.bootstrap=20", .. settings]),
        new SimulationOptions { Output = PathOf("out" + string.Concat(settings).Length) }, TestContext.Current.CancellationToken);

    internal static void AssertPasses(ProgramRun run) => Assert.True(run.Exit == 0, run.Text);

    protected static double? Federated(StudyOutcome outcome, string metric) => outcome.Results.Runs.Where(r => r.Arm == ArmNames.Federated)
        .Average(r => r.Metrics.Single(m => m.Scope == ScopeNames.Pooled && m.Name == metric).Value);

    private protected static ModelOverview Model(StudyOutcome outcome, string name) =>
        outcome.Findings.AllFigures.Models.Single(m => m.Name == name);
}
