namespace Lamella.Bench;

/// <summary>The time of a masked round in which sites train a network of the usual size.</summary>
internal sealed class MaskedDeepMilBenchmark : IBenchmark
{
    private const int Sites = 4, Rounds = 8, Warm = 2;

    public string Name => "masked-deepmil";

    public string Summary => $"rounds of DeepMIL with training ({RealSizeStudy.Steps} steps of {DeepMilSites.Batch} bags of "
        + $"{RealSizeStudy.TilesPerStep} x {SyntheticConsortium.Dimension}), {Sites} sites with mutual TLS on loopback";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        TorchEngine.UseThreads(1);
        var study = DeepMilSites.CreateStudy(Sites, Warm + Rounds);
        using var sites = new DeepMilSites(study);
        var times = RoundTimes.MeasureAsync(Path.Combine(scratch, "rounds"), study, sites.Train, Warm).GetAwaiter().GetResult();
        return [.. times.ToRows(Name)];
    }
}
