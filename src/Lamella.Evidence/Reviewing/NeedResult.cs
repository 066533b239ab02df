using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>How far a model's results change without a kind of tissue, over the hospitals that report it.</summary>
/// <param name="IsHigh">Whether it is about the higher results of each hospital, or the lower ones.</param>
/// <param name="Found">Share of the tissue's tiles that the encoder recognises.</param>
/// <param name="Mistaken">Share of other tiles that it takes for this tissue.</param>
/// <param name="Changes">Mean change for each of <see cref="TissueNeed.Shares"/>; above 0, towards the opposite answer.</param>
internal sealed record NeedResult(string Category, bool IsHigh, long Patients, double Found, double Mistaken,
    ImmutableArray<MeanInterval> Changes)
{
    /// <summary>
    /// Averages over patients, so that each counts the same. Intervals are about patients of these hospitals, not about other ones.
    /// </summary>
    public static IReadOnlyList<NeedResult> Of(IEnumerable<string> categories, IReadOnlyList<TileCounts> hospitals) =>
    [
        .. from isHigh in new[] { true, false }
           from category in categories
           let sites = hospitals.SelectMany(h => h.Needs ?? []).Where(n => n.Name == category && n.IsHigh == isHigh).ToList()
           where sites.Count > 0
           let patients = sites.Sum(s => s.Patients)
           select new NeedResult(category, isHigh, patients, sites.Sum(s => s.Patients * s.Found) / patients,
               sites.Sum(s => s.Patients * s.Mistaken) / patients, [.. TissueNeed.Shares.Select((_, i) => Combine(sites, i, patients))]),
    ];

    private static MeanInterval Combine(List<TissueNeed> sites, int share, long patients)
    {
        var mean = sites.Sum(s => s.Patients * s.Changes[share].Mean) / patients;
        var error = Math.Sqrt(sites.Sum(s => s.Patients * Math.Pow(s.Changes[share].Deviation, 2))) / patients;
        var half = StudentT.InvCDF(0, 1, patients - sites.Count, 0.975) * error;
        return new MeanInterval(mean, mean - half, mean + half);
    }
}
