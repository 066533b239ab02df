namespace Lamella.Architecture.Tests;

/// <summary>What leaves about patients who only test, from the hospitals' own tallies.</summary>
public sealed class HiddenOutcomesTests
{
    private const int Primary = HeldOutStudy.Primary;

    [Fact]
    public void An_attack_reads_all_outcomes_from_the_older_totals_and_few_from_todays()
    {
        static double Attack(int version, int studies) => Enumerable.Range(5001, studies).Average(seed => TotalsAttackBenchmark.Attack(
            new HeldOutStudy(SmallStudy.Binary, 60, hospitals: 1, seed, version), consents: true, knowsStart: false, seed));

        Assert.InRange(Attack(AnalysesSpec.OldestVersion, studies: 2), 20, 50);
        Assert.InRange(Attack(AnalysesSpec.NewestVersion, studies: 6), -5, 15);
    }

    [Theory]
    [InlineData("binary", true)]
    [InlineData("binary", false)]
    [InlineData("survival", true)]
    [InlineData("survival", false)]
    [InlineData("classes", true)]
    [InlineData("number", true)]
    [InlineData("number", false)]
    public void Every_sum_that_changes_when_patients_swap_outcomes_has_the_noise(string task, bool consents)
    {
        var study = new HeldOutStudy(HeldOutStudy.Tasks[task], 160, hospitals: 2, seed: 1);
        var figures = study.ReadFigures(Primary, consents);
        var totals = new TallyTotals(figures.Tally.Totals);
        var own = study.Patients.FindAll(patient => patient.Hospital == 0);
        var actual = study.Describe(own, Primary);
        var swapped = study.Describe([.. own.Select((patient, row) => patient with { Candidate = own[^(row + 1)].Candidate })], Primary);

        var sent = figures.Plan.All.Where(tally => tally.Group == PatientGroup.External && tally.IsSent(consents, isPrimary: true));
        var telling = sent.Where(tally => tally.Sum(actual, totals).Zip(tally.Sum(swapped, totals)).Any(Differ)).ToList();

        Assert.True(telling.Count >= 8);
        Assert.All(telling, tally => Assert.Equal(figures.Totals.Hidden!.GetNoise(tally.Kind!.Value), tally.GetNoise(figures.Totals)));

        static bool Differ((double First, double Second) sums) => Math.Abs(sums.First - sums.Second) > 1e-6;
    }

    [Theory]
    [InlineData(0, "Low risk, Intermediate risk, High risk", 2)]
    [InlineData(1.6, "Intermediate risk, High risk", 1)]
    [InlineData(5, "High risk", 0)]
    public void The_training_cut_offs_divide_them_and_a_tiny_risk_group_has_no_sums(double shift, string names, int freedom)
    {
        var study = new HeldOutStudy(SmallStudy.Survival, 160, hospitals: 2, seed: 1) { Shift = shift };
        var figures = study.ReadFigures(Primary, consents: true);

        var effects = TalliedEffects.Read(study.ProtocolOf(Primary), figures)!;

        Assert.Equal(names, string.Join(", ", effects.Curves.Select(curve => curve.Name)));
        Assert.Equal(freedom, effects.LogRank?.DegreesOfFreedom ?? 0);
        Assert.Equal(160, effects.Curves.Sum(curve => curve.Size.Patients));
        var scores = study.Describe(study.Patients, Primary).Scored.Scores;
        Assert.Equal(scores.Count(score => score >= effects.RiskCuts!.Value[^1]), effects.Curves[^1].Size.Patients, 10.0);
    }

    [Theory]
    [InlineData(60, 1, 0.12)]
    [InlineData(100, 2, 0.11)]
    [InlineData(240, 2, 0.07)]
    public void Without_exact_totals_a_group_has_a_C_index_near_the_exact_one(int patients, int hospitals, double tolerance)
    {
        var errors = new List<double>();
        foreach (var seed in Enumerable.Range(9001, 40))
        {
            var study = new HeldOutStudy(SmallStudy.Survival, patients, hospitals, seed);
            var exact = PatientMetric.Measure(SmallStudy.Survival, study.Describe(study.Patients, Primary).Scored)!.Value;
            var figures = study.ReadFigures(Primary, consents: false);
            if ((figures.Overall ?? (hospitals > 1 ? figures.Within?.Figure : null)) is { } figure)
                errors.Add(figure.Value - exact);
        }

        Assert.InRange(errors.Count, patients < 100 ? 24 : 38, 40);
        Assert.InRange(errors.Average(), -0.02, 0.02);
        Assert.InRange(errors.Average(error => Math.Abs(error) <= tolerance ? 1 : 0), 0.9, 1);
    }

    [Fact]
    public void A_new_attempt_repeats_the_noise_and_another_secret_does_not()
    {
        var study = new HeldOutStudy(SmallStudy.Binary, 90, hospitals: 2, seed: 1);
        var protocol = study.ProtocolOf(Primary);
        var exact = new ExactOrder(Consents: true, Exposed: [], IsPrimary: true);
        var byOthers = TallyTrial.Sum(protocol, study.ListHospitals(Primary), exact, PatientGroup.External,
            site => new Blur(new DrawSource(site.Value, new byte[DrawSource.SecretBytes]), site, 1, []));

        var first = study.Tally(protocol, Primary, consents: true).Totals;
        var second = study.Tally(protocol, Primary, consents: true, attempt: 2).Totals;

        Assert.Equal(first.SelectMany(total => total.Cells), second.SelectMany(total => total.Cells));
        Assert.NotEqual(new TallyTotals(first)["external:within"][0], new TallyTotals(byOthers)["external:within"][0]);
    }

    [Theory]
    [InlineData(29, false, false)]
    [InlineData(60, true, false)]
    [InlineData(200, true, true)]
    public void Curves_and_ratios_need_their_sizes(int patients, bool hasCurves, bool hasRatios)
    {
        var study = new HeldOutStudy(SmallStudy.Binary, patients, hospitals: 1, seed: 2);
        var figures = study.ReadFigures(Primary, consents: true);
        var curves = new TalliedCurves(figures).Read(study.Protocol);

        Assert.NotNull(figures.Overall);
        Assert.NotNull(figures.OverClinical);
        Assert.Equal(hasCurves, curves is { Classes: [{ Roc.Length: > 4, Calibration.Length: > 1 }], CalibrationSlope: not null });
        Assert.Equal(hasRatios, TalliedEffects.Read(study.Protocol, figures)!.Adjusted[0].Ratio is not null);
    }

    [Theory]
    [InlineData(90, 0.3)]
    [InlineData(3000, 0.04)]
    public void Survival_keeps_its_risk_groups_and_their_calibration(int patients, double tolerance)
    {
        var study = new HeldOutStudy(SmallStudy.Survival, patients, hospitals: 1, seed: 2);

        var effects = TalliedEffects.Read(study.Protocol, study.ReadFigures(Primary, consents: true))!;

        Assert.Equal([true, true, true], effects.Curves.Select(curve => curve.Points.Count > 1));
        Assert.NotNull(effects.LogRank);
        Assert.All(effects.Calibration!.Groups, group => Assert.Equal(group.Predicted, group.Observed, tolerance));
    }

    [Theory]
    [InlineData("binary")]
    [InlineData("survival")]
    public void Errors_of_calibration_do_not_cancel_between_hospitals(string task)
    {
        // The model is too hopeful at the first hospital, and too gloomy at the second.
        var study = new HeldOutStudy(HeldOutStudy.Tasks[task], 600, hospitals: 2, seed: 3);
        foreach (var patient in study.Patients)
            patient.Risks[Primary] += patient.Hospital == 0 ? -1 : 1;

        var fits = new HospitalFits(study.Protocol, study.ReadFigures(Primary, consents: true)).Read();

        Assert.Equal([300, 300], fits.Select(fit => fit.Patients));
        Assert.True(fits[0].ObservedExpected[0].Ratio!.Low > 1);
        Assert.True(fits[1].ObservedExpected[0].Ratio!.High < 1);
        Assert.All(fits, fit => Assert.InRange(fit.CalibrationSlope!.Mean, 0.5, 1.6));
    }

    [Theory]
    [InlineData(39)]
    [InlineData(80)]
    public void A_hospital_signs_only_its_first_metric_with_noise(int patients)
    {
        var study = new HeldOutStudy(SmallStudy.Binary, patients, hospitals: 1, seed: 4);
        var scored = study.ListHospitals(Primary)[0].Scored;
        var exact = ScopeScores.Of(study.Protocol, scored, seed: 1, scope: "");
        ScopeScores Sign() => HeldOutScores.Limit(study.Protocol, exact, scored, study.GetDraws(new SiteId("h0")));

        var signed = Sign();

        Assert.Equal<ScoredMetric>(signed.Metrics, Sign().Metrics);
        Assert.All(signed.Metrics.Skip(1), metric => Assert.Equal(new ScoredMetric(metric.Name, null, null, null), metric));
        Assert.Equal(patients < 40 ? HeldOutScores.TooFew : null, signed.Withheld);
        Assert.Equal(patients >= 40, Math.Abs(signed.Metrics[0].Value - exact.Metrics[0].Value ?? 0) is > 0 and < 0.1);
    }
}
