using static TorchSharp.torch;

namespace Lamella.Bench;

/// <summary>
/// What an attacker knows who holds every candidate's slides and values: the vector that each would add to every sum that leaves, and the
/// noisy totals. All are in units of the noise that she cannot remove.
/// </summary>
internal sealed class SumsOfCandidates
{
    private readonly List<(Func<FitPatient, double[]> Open, double Noise)> sums = [];
    private readonly List<double> totals = [];

    /// <summary>Trains on the members. Of two hospitals, the attacker is the one without patients, and removes her own noise.</summary>
    public SumsOfCandidates(PrivateTraining method, List<FitPatient> members, ulong seed)
    {
        var random = new RandomStream(seed, "", "attack", 0);
        var hasAttacker = method.Model.MainSites.Length > 1;
        State = new PrivateFit(method).Try(members, seed, (round, published, file) =>
        {
            var next = 0;
            foreach (var sum in method.Schedule.Sums.Where(sum => sum.Round == round))
            {
                var open = sum.Open(Vectors.Widen(published));
                var noise = method.GetNoise(sum, method.Model.MainSites.Length);
                sums.Add((open, noise));
                foreach (var exact in BoundedSum.Add(sum.Cells, members.Select(open)))
                {
                    // Given the sum of two equal noises, each is half of it, plus a part with half their variance.
                    var both = file[next++] - exact;
                    var left = hasAttacker ? (both / 2) + (noise * random.NextGaussian() / Math.Sqrt(2)) : both;
                    totals.Add((exact + left) / noise);
                }
            }
        });
        if (!hasAttacker)
            return;

        // The hospital's count and the report's first sums have noise of their own.
        AddOther(_ => [1], cells: 1, TrainingPlan.CountShare);
        foreach (var sum in method.Tally!.FindPrivate(PatientGroup.Development)!.Sums)
        {
            var open = sum.Open(new TallyTotals([]));
            AddOther(patient => open(ReportPatient.Score(method.Schedule, State, [patient])[0]), sum.Cells, method.ReportShare * sum.Share);
        }

        void AddOther(Func<FitPatient, double[]> open, int cells, double share)
        {
            var noise = BoundedSum.GetNoise(share, method.Cost);
            sums.Add((open, noise));
            foreach (var exact in BoundedSum.Add(cells, members.Select(open)))
                totals.Add((exact / noise) + random.NextGaussian());
        }
    }

    public float[] State { get; }

    public Tensor GetTotals() => tensor(totals.ConvertAll(total => (float)total).ToArray());

    /// <summary>Gets each candidate's vector, [candidates, cells].</summary>
    public Tensor GetVectors(List<FitPatient> candidates)
    {
        var values = new float[candidates.Count * totals.Count];
        var next = 0;
        foreach (var candidate in candidates)
        {
            foreach (var (open, noise) in sums)
            {
                foreach (var cell in Vectors.Clip(open(candidate)))
                    values[next++] = (float)(cell / noise);
            }
        }

        return tensor(values).reshape(candidates.Count, totals.Count);
    }

    /// <summary>
    /// Gets each vector's log likelihood ratio of being in a sum with unit noise, by expectation propagation (Minka 2001).
    /// </summary>
    /// <param name="chances">The chance of each, before the sum is seen.</param>
    public static double[] Weigh(Tensor vectors, Tensor observed, double[] chances)
    {
        const int Passes = 4;
        const double Damping = 0.6;
        var precision = vectors.matmul(vectors.t()).to(ScalarType.Float64);
        var information = vectors.matmul(observed).to(ScalarType.Float64);
        var prior = Array.ConvertAll(chances, chance => chance * (1 - chance));
        var tau = Array.ConvertAll(prior, variance => 1 / variance);
        double[] nu = [.. chances.Zip(tau, (chance, own) => chance * own)];
        var ratios = new double[chances.Length];
        for (var pass = 0; pass < Passes; pass++)
        {
            var covariance = linalg.inv(precision.add(diag(tensor(tau))));
            var variances = covariance.diag().contiguous().data<double>().ToArray();
            var means = covariance.matmul(information.add(tensor(nu))).data<double>().ToArray();
            for (var i = 0; i < ratios.Length; i++)
            {
                var cavityTau = Math.Max((1 / variances[i]) - tau[i], 1e-9);
                var cavityNu = (means[i] / variances[i]) - nu[i];
                ratios[i] = cavityNu - (cavityTau / 2);
                var belief = ScoreBins.ToProbability(ratios[i] + Math.Log(chances[i] / (1 - chances[i])));
                var variance = Math.Max(belief * (1 - belief), 1e-3 * prior[i]);
                var matched = Math.Clamp((1 / variance) - cavityTau, 0.1 / prior[i], 1e3 / prior[i]);
                tau[i] = double.Lerp(matched, tau[i], Damping);
                nu[i] = double.Lerp((belief * (matched + cavityTau)) - cavityNu, nu[i], Damping);
            }
        }

        return ratios;
    }
}
