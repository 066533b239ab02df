namespace Lamella.Bench;

/// <summary>
/// Attacks all that leaves about a study's held-out patients: every total of every model, and the figures that their hospitals sign. It
/// knows each patient's predictors, scores and hospital, and how outcomes follow from the true risk.
/// <para>Each released number is taken as a linear equation. Its coefficients come from the hospitals' own code: what the number gains
/// if one patient has another outcome. The attacker is spared the errors of this linearisation, and faces only the noise.</para>
/// </summary>
/// <param name="start">
/// The patients with the outcomes at which the coefficients are taken. A real attacker can only guess these. The true ones are a gift to
/// her, because the coefficients of a sum that is not linear then show them, whatever its noise.
/// </param>
internal sealed class OutcomeAttack(HeldOutStudy study, List<HeldOutPatient> start)
{
    /// <summary>The rounding of a signed figure to four decimals, as a standard deviation.</summary>
    private const double SignedRounding = 3e-5;

    /// <summary>The noise that stands for none, so that the equations can be solved.</summary>
    private const double MinNoise = 1e-3;

    /// <summary>For each equation, [patient, candidate] in units of its noise.</summary>
    private readonly List<double[]> equations = [];

    private readonly int candidates = study.Candidates.Length;

    /// <summary>Gets each patient's chances by the true risk alone.</summary>
    public List<double[]> Priors => study.Patients.ConvertAll(patient => study.GetChances(patient.Risks[HeldOutStudy.Primary]));

    /// <summary>Gets each patient's chances after all releases.</summary>
    public List<double[]> Run(bool consents, int seed)
    {
        // Tallies that are not about the model have the same noise for all models, and count once.
        var seen = new HashSet<string>();
        for (var model = 0; model < HeldOutStudy.Models; model++)
        {
            var protocol = study.ProtocolOf(model);
            AddTotals(protocol, model, consents, seen);
            AddSigned(protocol, model);
        }

        AddRivals(study.ProtocolOf(HeldOutStudy.Primary));
        return OutcomeSolver.Solve(equations, Priors, [.. study.Patients.Select(patient => patient.Candidate)], seed);
    }

    /// <summary>The order of events in an interval is undefined for an outcome that its exact count rules out.</summary>
    private static bool Differ(double changed, double actual) => double.IsFinite(changed) && changed != actual;

    private void AddTotals(StudyProtocol protocol, int model, bool consents, HashSet<string> seen)
    {
        var plan = protocol.Plan.Methods[0].Tally!;
        var tallied = study.Tally(protocol, model, consents);
        var all = new TallyTotals(tallied.Totals);
        var ofGroup = plan.ReadFigures(tallied, PatientGroup.External).Totals;

        // Without words, a tally counts hospitals. Like their patients, those with a figure are no sum of outcomes, and taking them for
        // one would tell the attacker who a hospital's only positive patient is.
        var sent = plan.All
            .Where(tally => tally.Group == PatientGroup.External && tally.IsSent(ofGroup.IsExact, model == HeldOutStudy.Primary))
            .Where(tally => tally.Words.Length > 0 && tally is not { IsByHospital: true, ExactNoise: 0 })
            .Where(tally => tally.IsAboutModel || seen.Add(tally.Name))
            .ToList();
        double[] noises = [.. sent.SelectMany(tally => Enumerable.Repeat(Math.Max(MinNoise, GetNoise(tally)), tally.Cells))];
        Add(model, patients => [.. sent.SelectMany(tally => tally.Sum(patients, all))], _ => noises, isSummed: true);

        double GetNoise(Tally tally) => ofGroup.NoiseFactor * tally.GetNoise(ofGroup);
    }

    private void AddSigned(StudyProtocol protocol, int model)
    {
        var metrics = MetricSet.For(protocol.Task).Metrics;
        if (!protocol.Analyses!.HidesHeldOut)
        {
            double[] rounding = [.. metrics.Select(_ => SignedRounding)];
            Add(model, patients => [.. metrics.Select(metric => metric.Compute(patients.Scored) ?? 0)], _ => rounding, isSummed: false);
            return;
        }

        // The interval of a share follows from the noisy figure and the numbers of outcomes, which are taken as known exactly.
        Add(model, Sign, GetNoises, isSummed: false);

        double[] Sign(TalliedPatients patients)
        {
            if (patients.Scored.Count < HiddenOutcomes.MinForOwnFigures)
                return [];

            var figure = PatientMetric.Measure(protocol.Task, patients.Scored);
            var counts = study.Candidates.Select(one => one.Outcome).Distinct().Select(value => patients.Scored.Outcome.Count(value));
            if (protocol.Task is RegressionTask)
                return [figure?.Value ?? 0, figure?.SamplingVariance ?? 0];
            return [figure?.Value ?? 0, .. counts];
        }

        double[] GetNoises(TalliedPatients patients)
        {
            var part = protocol.Plan.Methods[0].Tally!.Stratified.GetPart(patients.Scored);
            var noise = HeldOutScores.GetNoise(protocol, part);
            if (protocol.Task is RegressionTask)
                return [noise, HeldOutScores.GetVarianceNoise(protocol, part)];
            return [noise, .. Sign(patients).Skip(1).Select(_ => MinNoise)];
        }
    }

    /// <summary>Adds each rival's gain with its variance, and the variance of the mean gain, whose value follows from the others.</summary>
    private void AddRivals(StudyProtocol protocol)
    {
        var rivals = study.ListHospitals(HeldOutStudy.Primary).Select(hospital => hospital.Site!.Value)
            .ToDictionary(site => site, site => study.ScoreRivals(site).ConvertAll(rival => rival.Scores));
        if (protocol.Analyses!.HidesHeldOut)
            Add(HeldOutStudy.Primary, Sign, GetNoises, isSummed: false);

        double[] Sign(TalliedPatients patients)
        {
            if (patients.Scored.Count < HiddenOutcomes.MinForOwnFigures)
                return [];

            var scores = rivals[patients.Site!.Value];
            var gains = scores.ConvertAll(rival => PatientMetric.Compare(protocol.Task, patients.Scored, rival));
            var overMean = PatientMetric.Compare(protocol.Task, patients.Scored, scores[..^1]);
            var variances = gains.Append(overMean).Select(gain => Math.Pow(gain?.WidenForFewPatients().StandardError ?? 0, 2));
            return [.. gains.Select(gain => gain?.Value ?? 0), .. variances];
        }

        double[] GetNoises(TalliedPatients patients)
        {
            var site = patients.Site!.Value;
            var figures = new RivalFigures(protocol, site, patients.Scored, study.GetDraws(site));
            var count = rivals[site].Count;
            return [.. Enumerable.Repeat(figures.GainNoise, count), .. Enumerable.Repeat(figures.VarianceNoise, count + 1)];
        }
    }

    /// <param name="isSummed">Whether only the sum over the hospitals is seen.</param>
    private void Add(int model, Func<TalliedPatients, double[]> release, Func<TalliedPatients, double[]> getNoises, bool isSummed)
    {
        var found = new Dictionary<(int Hospital, int Cell), double[]>();
        foreach (var hospital in start.Index().GroupBy(patient => patient.Item.Hospital))
        {
            var own = hospital.Select(patient => patient.Item).ToList();
            var actual = release(study.Describe(own, model));
            var noises = getNoises(study.Describe(own, model));
            foreach (var (row, (index, patient)) in hospital.Index())
            {
                foreach (var candidate in Enumerable.Range(0, candidates).Except([patient.Candidate]))
                {
                    own[row] = patient with { Candidate = candidate };
                    var changed = release(study.Describe(own, model));
                    foreach (var cell in Enumerable.Range(0, changed.Length).Where(cell => Differ(changed[cell], actual[cell])))
                    {
                        var equation = GetEquation(isSummed ? 0 : hospital.Key, cell);
                        equation[(index * candidates) + candidate] = (changed[cell] - actual[cell]) / noises[cell];
                    }
                }

                own[row] = patient;
            }
        }

        equations.AddRange(found.Values);

        double[] GetEquation(int hospital, int cell)
        {
            found.TryAdd((hospital, cell), new double[study.Patients.Count * candidates]);
            return found[(hospital, cell)];
        }
    }
}
