namespace Lamella.Federation;

/// <summary>
/// Tallies a task's first metric stratified by hospital, or its paired difference from another model. The figure is the ratio
/// <c>sum(Numerator) / sum(Weight)</c> of the <see cref="HospitalPart"/> of all hospitals.
/// </summary>
/// <param name="words">The figure, for the dossier.</param>
/// <param name="getParts">Gets a hospital's parts; none if it lacks the other model.</param>
internal sealed class WithinFigure(string name, string words, Func<TalliedPatients, List<HospitalPart>> getParts)
{
    private readonly string squaresName = $"{name}-squares";
    private readonly string patientsName = $"{name}-patients";
    private readonly string hospitalsName = $"{name}-hospitals";

    /// <summary>Gets whether the hospitals and patients that have the figure are counted.</summary>
    public bool HasSizes { get; init; } = true;

    /// <summary>Gets the largest possible figure, which noise may exceed.</summary>
    public double MaxValue { get; init; } = 1;

    /// <summary>Gets whether it has the noise of a regression, and not that of a headline.</summary>
    public bool KeepsNoise { get; init; }

    public IEnumerable<Tally> Declare()
    {
        yield return Sharpen(Tally.OfSums(name, round: 1, cells: 2, $"a share in {words}, and in its weight", SumParts), Tally.FineNoise);
        if (HasSizes)
        {
            var patients = Tally.OfExactCounts(patientsName, round: 1, cells: 1, "1 if the hospital has such a figure", CountPatients);
            yield return patients with { SmallHospitalNoise = Tally.CountNoise };
            yield return Tally.OfExactCounts(hospitalsName, round: 1, cells: 1, words: "", CountHospital);
        }

        yield return Sharpen(Tally.OfSums(squaresName, round: 2, cells: 1, "the square of that share", SumSquaredInfluences),
            Tally.SlightNoise);
    }

    /// <summary>Reads the figure; null if it would be mostly noise.</summary>
    public Estimate? Read(TallyTotals totals, double varianceFactor)
    {
        var numerator = totals[name][0];
        var weight = totals[name][1];
        if (weight <= Tally.MinSignal * totals.SumNoise)
            return null;

        var isNoisy = KeepsNoise || ExactVote.HasSmallHospitals(totals);
        var noise = totals.GetNoise(name, isNoisy ? Tally.SumNoise : Tally.FineNoise);
        var squaresNoise = totals.GetNoise(squaresName, isNoisy ? Tally.SumNoise : Tally.SlightNoise);
        var value = Math.Min(MaxValue, numerator / weight);
        var inverseSquaredWeight = 1 / (weight * weight);
        var samplingVariance = inverseSquaredWeight * Math.Max(totals[squaresName][0], squaresNoise);

        // Delta method: noise of variance s^2 on both A and B gives A / B the variance s^2 (1 + (A / B)^2) / B^2.
        var noiseVariance = inverseSquaredWeight * noise * noise * (1 + (value * value));
        return new Estimate(value, samplingVariance, noiseVariance)
        {
            VarianceFactor = varianceFactor,
            VarianceNoise = inverseSquaredWeight * squaresNoise,
        };
    }

    /// <summary>Reads the figure with its hospitals and patients.</summary>
    public PartEstimate? ReadPart(TallyTotals totals, double varianceFactor)
    {
        var figure = Read(totals, varianceFactor);
        var hospitals = (int)Math.Round(totals[hospitalsName][0]);
        if (figure is null || hospitals <= 0)
            return null;

        var patients = (int)Math.Round(Math.Max(0, totals[patientsName][0]));
        return new PartEstimate(figure, hospitals, patients);
    }

    private Tally Sharpen(Tally tally, double noise) => KeepsNoise ? tally : tally with { Noise = noise, SmallHospitalNoise = tally.Noise };

    private double[] SumParts(TalliedPatients patients, TallyTotals earlier)
    {
        var parts = getParts(patients);
        return [parts.Sum(part => part.Numerator), parts.Sum(part => part.Weight)];
    }

    private double[] SumSquaredInfluences(TalliedPatients patients, TallyTotals earlier)
    {
        var numerator = earlier[name][0];
        var weight = Math.Max(Tally.SumNoise, earlier[name][1]);
        return [getParts(patients).Sum(part => part.SumSquaredInfluences(numerator / weight))];
    }

    private double[] CountPatients(TalliedPatients patients, TallyTotals earlier) => [HasFigure(patients) ? patients.Scored.Count : 0];

    private double[] CountHospital(TalliedPatients patients, TallyTotals earlier) => [HasFigure(patients) ? 1 : 0];

    private bool HasFigure(TalliedPatients patients) => getParts(patients).Exists(part => part.Weight > 0);
}

/// <summary>A figure of some hospitals.</summary>
/// <param name="Patients">Their test patients, with noise.</param>
internal sealed record PartEstimate(Estimate Figure, int Hospitals, int Patients);
