namespace Lamella.Federation;

/// <summary>
/// The patients of each bootstrap replicate, as counts. Patients are drawn with replacement within strata (outcome class; event or
/// censored), as in pROC (Robin et al. 2011), so that class counts stay as observed. Two arms with the same draws are compared patient by
/// patient. Every replicate has its own random stream.
/// </summary>
internal sealed class BootstrapDraws
{
    private readonly int[] counts;

    /// <param name="scope">What is resampled, e.g. <c>pooled</c>; part of the stream's key.</param>
    /// <param name="strata">Stratum of each patient.</param>
    /// <param name="replicates">Number of replicates, at least 1.</param>
    public BootstrapDraws(ulong seed, string scope, IReadOnlyList<int> strata, int replicates)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(replicates, 1);
        Replicates = replicates;
        Patients = strata.Count;
        counts = new int[(long)replicates * strata.Count];
        var members = strata.Select((stratum, row) => (stratum, row)).GroupBy(p => p.stratum).OrderBy(g => g.Key)
            .Select(g => g.Select(p => p.row).ToArray()).ToArray();
        var key = RandomStream.KeyOf(seed, scope, Purposes.Bootstrap);
        for (var r = 0; r < replicates; r++)
        {
            var stream = new RandomStream(key, (ulong)r);
            var row = counts.AsSpan(r * Patients, Patients);
            foreach (var stratum in members)
            {
                for (var i = 0; i < stratum.Length; i++)
                    row[stratum[stream.NextInt(stratum.Length)]]++;
            }
        }
    }

    /// <summary>Gets the number of replicates.</summary>
    public int Replicates { get; }

    /// <summary>Gets the number of patients.</summary>
    public int Patients { get; }

    /// <summary>Gets how often each patient counts in a replicate.</summary>
    public ReadOnlySpan<int> Counts(int replicate) => counts.AsSpan(replicate * Patients, Patients);
}
