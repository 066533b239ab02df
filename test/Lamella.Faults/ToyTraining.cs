namespace Lamella.Faults;

/// <summary>
/// Training that takes no time to compute: an update is a pure function of site, base model, and the steps the site had taken before.
/// </summary>
internal static class ToyTraining
{
    /// <summary>Delta of a round.</summary>
    public static float[] Delta(SiteId site, ReadOnlySpan<float> model, long firstStep)
    {
        var delta = new float[model.Length];
        for (var i = 0; i < delta.Length; i++)
            delta[i] = (float)(Math.Sin((site.Value[^1] * 31) + (firstStep * 0.37) + i) * 0.1) - (0.05f * model[i]);
        return delta;
    }

    /// <summary>Change of the control, where there is one.</summary>
    public static float[] Control(ReadOnlySpan<float> delta) => [.. delta.ToArray().Select(d => -0.5f * d)];

    /// <summary>Sums of a preparation round.</summary>
    public static ColumnSums Sums(SiteId site, long samples, int columns) =>
        new([.. Enumerable.Repeat(samples, columns)], [.. Enumerable.Range(0, columns).Select(c => (site.Value[^1] * 0.5) + c)],
            [.. Enumerable.Range(0, columns).Select(c => (site.Value[^1] * 1.5) + c)]);

    /// <summary>Whose numbers a preparation round sums; every study has its own patients.</summary>
    public static SummedPatients PatientsOf(RunId run, long samples) => new(new SiteMap { Tables = [] }, [run.ProtocolSha256], samples);

    /// <summary>The server's state before the first round.</summary>
    public static Memory<float>[] InitialServerState(RunPlan plan) => [.. Enumerable.Range(0, plan.Strategy.ServerStateVectors)
        .Select(v => Enumerable.Repeat((float)plan.Strategy.InitialServerState(v), plan.Manifest.TotalCount).ToArray())];

    public static string NameOf(byte[] file) => Convert.ToHexStringLower(SHA256.HashData(file));

    /// <summary>Bytes that are no update.</summary>
    public static byte[] Garbage(int which) => Encoding.UTF8.GetBytes($"nonsense {which}");
}
