namespace Lamella.Bench;

/// <summary>
/// Attacks all that leaves about a study's held-out patients: every total of every model, and the figures that their hospitals sign. It
/// knows each patient's predictors, scores and hospital, and how outcomes follow from the true risk.
/// <para>Each released number is taken as a linear equation. Its coefficients come from the hospitals' own code: what the number gains
/// if one patient has another outcome. The attacker is spared the errors of this linearisation, and faces only the noise.</para>
/// </summary>
internal sealed class OutcomeAttack(HeldOutStudy study)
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

        if (Environment.GetEnvironmentVariable("DUMP") is not null) { Dump(); return Priors; }
        return OutcomeSolver.Solve(equations, Priors, [.. study.Patients.Select(patient => patient.Candidate)], seed);
    }

    //DEBUG
    List<string> names = []; string[] current = [];
    void Dump()
    {
        var pr = Priors;
        var rows = equations.Select(e => e.Chunk(candidates).Zip(pr, (c, p) => { var m = c.Zip(p, (a, b) => a * b).Sum(); return c.Zip(p, (a, b) => (a - m) * Math.Sqrt(b)); }).SelectMany(x => x).ToArray()).ToList();
        double Bits(Func<string, bool> keep) { var m = MathNet.Numerics.LinearAlgebra.Matrix<double>.Build.DenseOfRowArrays(rows.Where((_, i) => keep(names[i]))); var g = m.TransposeAndMultiply(m); return (g + MathNet.Numerics.LinearAlgebra.Matrix<double>.Build.DenseIdentity(g.RowCount)).Cholesky().DeterminantLn / 2 / Math.Log(2); }
        var all = Bits(_ => true);
        Console.Error.WriteLine($"all {all:0.0} of {pr.Sum(p => -p.Sum(x => x * Math.Log2(x))):0}: " + string.Join(", ", names.Distinct().Select(n => (n, d: all - Bits(x => x != n), o: Bits(x => x == n))).OrderByDescending(x => x.d).Select(x => $"{x.n} {x.d:0.0}/{x.o:0.0}")));
    }
    //END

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
        current = [.. sent.SelectMany(t => Enumerable.Repeat(System.Text.RegularExpressions.Regex.Replace(t.Name, "external:|-step-.", ""), t.Cells))]; //D
        Add(model, patients => [.. sent.SelectMany(tally => tally.Sum(patients, all))], _ => noises, isSummed: true);

        double GetNoise(Tally tally) => ofGroup.NoiseFactor * tally.GetNoise(ofGroup);
    }

    private void AddSigned(StudyProtocol protocol, int model)
    {
        current = [.. Enumerable.Repeat("signed", 1).Concat(Enumerable.Repeat("signed2", 20))]; //D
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
            if (patients.Scored.Count < HiddenOutcomes.MinForCurves)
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

    /// <param name="isSummed">Whether only the sum over the hospitals is seen.</param>
    private void Add(int model, Func<TalliedPatients, double[]> release, Func<TalliedPatients, double[]> getNoises, bool isSummed)
    {
        var found = new Dictionary<(int Hospital, int Cell), double[]>();
        foreach (var hospital in study.Patients.Index().GroupBy(patient => patient.Item.Hospital))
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
                        GetEquation(isSummed ? 0 : hospital.Key, cell)[(index * candidates) + candidate] =
                            (changed[cell] - actual[cell]) / noises[cell];
                }

                own[row] = patient;
            }
        }

        equations.AddRange(found.Values);
        names.AddRange(found.Keys.Select(k => current[k.Cell])); //D

        double[] GetEquation(int hospital, int cell)
        {
            found.TryAdd((hospital, cell), new double[study.Patients.Count * candidates]);
            return found[(hospital, cell)];
        }
    }
}
