namespace Lamella.Coordinator.Tests;

/// <summary>A coordinator and its sites on real stores in a process of their own (test/Lamella.Rounds.Probe).</summary>
internal sealed class RoundsProbe(string mode)
{
    /// <summary>128 and the number of the signal.</summary>
    private const int Killed = 128 + 9;

    private const string Name = "Lamella.Rounds.Probe";
    private static readonly string Configuration = new DirectoryInfo(AppContext.BaseDirectory).Name;
    private static readonly string Program = Path.Combine(SharedData.RepositoryRoot, "artifacts", "bin", Name, Configuration,
        Name + ".dll");

    /// <summary>Gets sites that train with the production trainer.</summary>
    public static RoundsProbe Real { get; } = new("train");

    /// <summary>Gets sites that draw their updates, and start much sooner.</summary>
    public static RoundsProbe Drawing { get; } = new("draw");

    /// <summary>Runs what is left of the small study in each folder, and says how it ended.</summary>
    public IReadOnlyList<EndedRun> Train(params string[] folders)
    {
        var (exit, output, errors) = Run([mode, "0", "0", .. folders]);
        Assert.True(exit == 0, errors);
        return [
            .. output.Trim().Split('\n').Select(l => l.Split(' ')).Select(w => new EndedRun(w[0], w[1], int.Parse(w[2]), int.Parse(w[3])))];
    }

    /// <summary>Runs the small study in a folder until the process is killed or the run ends.</summary>
    /// <param name="coordinator">It is killed after so many durable writes of the coordinator; 0: it is not.</param>
    /// <param name="sites">The same of the sites.</param>
    public bool TrainUntilKilled(string folder, int coordinator, int sites)
    {
        var (exit, _, errors) = Run(mode, coordinator.ToString(), sites.ToString(), folder);
        Assert.True(exit is 0 or Killed, errors);
        return exit == Killed;
    }

    /// <summary>Runs rounds in which nothing is trained; a line for each tenth of them.</summary>
    public static string[] Empty(string folder, int rounds)
    {
        var (exit, output, errors) = Run("empty", rounds.ToString(), folder);
        Assert.True(exit == 0, errors);
        return output.Trim().Split('\n');
    }

    private static ProgramRun Run(params string[] arguments) => ProgramRun.Of(ProgramRun.Dotnet, ["exec", Program, .. arguments],
        new Dictionary<string, string> { ["OMP_NUM_THREADS"] = "1" });
}

/// <summary>How a run of the probe ended.</summary>
/// <param name="Model">Blob of the final model.</param>
/// <param name="Writes">Durable writes of the coordinator in the last process.</param>
internal sealed record EndedRun(string Status, string Model, int Entries, int Writes);
