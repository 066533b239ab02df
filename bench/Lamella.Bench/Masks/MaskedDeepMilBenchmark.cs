namespace Lamella.Bench;

/// <summary>What masks add to a round in which sites train a network of the usual size.</summary>
internal sealed class MaskedDeepMilBenchmark(RealSizeOptions options) : IBenchmark
{
    private const int Sites = 4, Rounds = 8, Warm = 2;

    public string Name => "masked-deepmil";

    public string Summary => $"rounds of DeepMIL with training ({RealSizeStudy.Steps} steps of {DeepMilSites.Batch} bags of "
        + $"{RealSizeStudy.TilesPerStep} x {SyntheticConsortium.Dimension}), {Sites} sites with mutual TLS on loopback; "
        + "masked against plain";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        TorchEngine.UseThreads(1);
        var study = DeepMilSites.CreateStudy(Sites, Warm + Rounds);
        using var sites = new DeepMilSites(study);
        return [.. MaskedComparison.Measure(scratch, study, sites.Train, Warm, options.Repeats).ToRows(Name, maxRatio: 1.1)];
    }
}
