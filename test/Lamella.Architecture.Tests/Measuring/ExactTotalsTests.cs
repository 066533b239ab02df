namespace Lamella.Architecture.Tests;

/// <summary>Exact totals from the hospitals' own tallies, against values from the patients themselves.</summary>
public sealed class ExactTotalsTests
{
    private static readonly ExactOrder AsPrimary = new(Consents: true, Exposed: [], IsPrimary: true);
    private static readonly TaskSpec[] Tasks = [SmallStudy.Binary, SmallStudy.Classes, SmallStudy.Survival];
    private static readonly StudyProtocol Binary = new SmallStudy(SmallStudy.Binary, 60, seed: 1).Protocol;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Counts_are_true_and_figures_are_those_of_the_predictions(int task)
    {
        var study = new SmallStudy(Tasks[task], 140, seed: 9001);
        var figures = study.Tally(SmallStudy.Primary, isPrimary: true);
        var group = study.Compare(SmallStudy.Primary, figures);
        var errors = group.Measure(figures.Overall?.Value, isPrimary: true).ToList();

        Assert.Empty(group.FindFalseCounts());
        Assert.True(errors.Count >= 2);
        Assert.All(errors, error => Assert.InRange(error.Distance, 0, error.Limit));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void No_combination_of_exact_totals_isolates_a_patient(int task) =>
        Assert.Equal(0, SubtractionAttack.CountIsolated(new SmallStudy(Tasks[task], 60, seed: 9002), SmallStudy.Clinical));

    [Fact]
    public void Exact_tables_of_two_models_would_isolate_patients()
    {
        var studies = Enumerable.Range(1, 10).Select(seed => new SmallStudy(SmallStudy.Binary, 60, seed));

        Assert.Contains(studies, study => SubtractionAttack.CountIsolated(study, 1, 2) > 0);
    }

    [Fact]
    public void Without_consent_no_total_leaves()
    {
        var figures = new SmallStudy(SmallStudy.Survival, 90, seed: 1).Tally(SmallStudy.Primary, isPrimary: true, consents: false);
        var exact = figures.Plan.All.Where(tally => tally.Name != ExactVote.Name);

        Assert.Equal(ExactObjection.NoConsent, ExactVote.FindObjection(figures.Totals));
        Assert.All(exact.SelectMany(tally => figures.Totals[tally.Name]), cell => Assert.Equal(0, cell));
        Assert.Null(figures.Overall);
    }

    [Fact]
    public void A_hospital_refuses_a_vote_that_has_lost_its_objection()
    {
        var order = new AttemptOrder(1, 3, [], false) { Tally = [new TallyTotal(ExactVote.Name, [0, 0, 0, 3, 3, 0])] };
        var site = new SiteId("h");
        var plan = Binary.Plan.Methods[0].Tally!;

        var refusal = Assert.Throws<LamellaException>(() => plan.Sum(1, Create(20, _ => 0.3), order, new Blur(site, site, 1, []), ""));
        Assert.Equal(ErrorCodes.SumInvalid, refusal.Code);
    }

    [Theory]
    [InlineData("WithholdsOwnFigures", 30, 30, 4)]
    [InlineData("WithholdsOwnFigures", 30, 30, 2, 2)]
    [InlineData("WithholdsTotals", 60, 4)]
    [InlineData("WithholdsTotals", 60, 2, 2)]
    [InlineData("None", 30, 30, 2, 3)]
    [InlineData("None", 30, 5)]
    public void Where_subtraction_would_expose_small_hospitals_own_figures_or_else_the_totals_are_withheld(string risk, params int[] sizes)
    {
        var figures = Run([.. sizes.Select(size => Create(size, i => 0.1 + (i / 100.0)))]);

        Assert.Equal(risk, $"{ExactVote.Forecast(sizes, smallestCell: 5)}");
        Assert.Equal(risk == "WithholdsTotals", figures.Overall is null);
        Assert.Equal(risk == "WithholdsOwnFigures", ExactVote.WithholdsOwnFigures(figures.Totals));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(3, false)]
    [InlineData(5, true)]
    public void A_threshold_has_its_table_unless_a_few_patients_lie_above_it(int above, bool hasTable)
    {
        var figures = Run(Create(60, i => i < above ? 0.5 : i / 150.0));
        var rates = figures.Evaluate().ReadFindings().Curves.Rates;

        Assert.NotNull(rates[0].Counts);
        Assert.Equal(hasTable ? above : (double?)null, rates[1].Counts?.TruePositives + rates[1].Counts?.FalsePositives);
        Assert.All(figures.Plan.Exact!.Ranges!.Read(figures.Totals, 0), range => Assert.True(range.Patients >= 5));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(7)]
    public void A_model_with_few_different_scores_gets_its_AUC(int levels)
    {
        var patients = Create(130, i => 0.1 + (0.07 * (i * i / 5 % levels)));

        Assert.Equal(RocAuc.Of(patients.Scored.Scores, patients.Scored.Outcome)!.Value, Run(patients).Overall!.Value, tolerance: 0.005);
    }

    [Fact]
    public void A_subgroup_gets_its_events_only_if_it_cuts_through_the_ranges()
    {
        // The score rises with age, so the older patients are some ranges and a sliver. The nodes alternate.
        var figures = Run(Create(60, i => 0.05 + (i / 100.0)));
        var sizes = figures.Evaluate().ReadEffects()!.Subgroups.Select(level => level.Score.Size);

        Assert.Equal([new(29, null), new(31, null), new(30, 10), new(30, 10)], sizes);
        Assert.Equal([0, 0, 0], figures.Totals["subgroup:age:events"]);
    }

    [Fact]
    public void The_table_of_patients_has_quartiles_and_hides_what_gives_a_small_count_away()
    {
        var patients = Create(101, _ => 0.3);
        patients.Rows[1][1] = double.NaN;
        var rows = Describe(Run(patients));

        Assert.Equal([56, 81, 106], rows[0].Quartiles!.Value);
        Assert.Equal(81, rows[0].Summary.Mean);
        Assert.Equal(["48 to 51", "49", "1 to 4", "67", "34"], rows.Skip(1).Select(row => $"{row.Patients}"));
        Assert.Null(rows[1].Summary.Percent);
    }

    [Fact]
    public void Quartiles_follow_a_skewed_number_that_is_often_zero()
    {
        var patients = Create(201, _ => 0.3);
        foreach (var (i, row) in patients.Rows.Index())
            row[0] = i < 70 ? 0 : Math.Exp((i - 100) / 20.0);
        var quartiles = Describe(Run(patients))[0].Quartiles!.Value;

        Assert.Equal(0, quartiles[0]);
        Assert.Equal(1, quartiles[1], tolerance: 0.06);
        Assert.Equal(Math.Exp(2.5), quartiles[2], tolerance: 0.7);
    }

    [Theory]
    [InlineData(60, 0.0)]
    [InlineData(97.4, null)]
    public void Equal_values_have_no_deviation_and_a_lone_other_one_is_not_published(double first, double? deviation)
    {
        var patients = Create(90, _ => 0.3);
        foreach (var (i, row) in patients.Rows.Index())
            row[0] = i == 0 ? first : 60;

        Assert.Equal(deviation, Describe(Run(patients))[0].Summary.Deviation);
    }

    [Fact]
    public void Survival_has_no_step_below_the_smallest_cell_and_is_calibrated_at_a_stated_time()
    {
        var study = new SmallStudy(SmallStudy.Survival, 90, seed: 5);
        var effects = study.Tally(SmallStudy.Primary, isPrimary: true).Evaluate().ReadEffects()!;
        var steps = effects.Curves.SelectMany(curve => curve.Points.Zip(curve.Points.Skip(1), (a, b) => a.AtRisk - b.AtRisk)).ToList();
        var scores = study.ListHospitals(SmallStudy.Primary).SelectMany(hospital => hospital.Scored.Scores).Order();
        var low = effects.Calibration!.Groups[0];

        Assert.True(steps.Count >= 8);
        Assert.DoesNotContain(steps, patients => patients is > 0 and < 5);
        Assert.Equal(36, effects.Calibration.Time);
        Assert.Equal(scores.Take(low.Patients).Average(score => Math.Exp(-Math.Exp(score) * 36 / 60)), low.Predicted, tolerance: 0.003);
    }

    [Fact]
    public void The_median_follow_up_is_that_of_the_reverse_Kaplan_Meier_curve()
    {
        // Ten patients die in the first months, and the others are followed for 11 to 90.
        var protocol = new SmallStudy(SmallStudy.Survival, 60, seed: 1).Protocol;
        float[] times = [.. Enumerable.Range(1, 90)];
        var scored = new ScoredPatients([.. times.Select(time => time <= 10 ? 1 : 0)], [.. times.Select(MathF.Sin)], 1, times);
        var figures = TallyTrial.Run(protocol, [Create(90, _ => 0) with { Scored = scored }], 1, AsPrimary);

        Assert.Equal(50.5, figures.Plan.Exact!.Survival!.ReadFollowUp(figures.Totals)!.Value, tolerance: 1);
    }

    [Fact]
    public void Follow_up_that_is_cut_at_five_years_gives_the_survival_at_five_years()
    {
        // Every third patient dies, the last of them in the last month, and all others are followed to the end.
        var protocol = new SmallStudy(SmallStudy.Survival, 60, seed: 1).Protocol;
        var patients = Create(90, i => Math.Sin(i));
        float[] times = [.. Enumerable.Range(0, 90).Select(i => i % 3 == 0 ? 31 + (i / 3) : 60)];
        var scored = new ScoredPatients(patients.Scored.Outcome, patients.Scored.Scores, 1, times);

        var figures = TallyTrial.Run(protocol, [patients with { Scored = scored }], 1, AsPrimary);
        var curves = figures.Evaluate().ReadEffects()!.Curves;

        Assert.All(curves, curve => Assert.Equal(60, curve.Points[^1].Time));
        Assert.Equal(61, curves.Sum(curve => curve.Points[^1].AtRisk));
        Assert.Equal(60, curves.Sum(curve => curve.Points[^1].Survival * curve.Points[0].AtRisk), tolerance: 0.01);
    }

    [Fact]
    public void A_value_whose_square_no_mask_can_carry_costs_only_its_mean()
    {
        var patients = Create(90, _ => 0.3);
        patients.Rows[0][0] = 9_999_999;

        var figures = Run(patients);

        Assert.All(figures.Totals["table-sums"], sum => Assert.InRange(sum, -1, FixedPoint.MaxValue));
        Assert.Null(Describe(figures)[0].Summary.Mean);
    }

    [Fact]
    public void A_class_that_few_patients_are_given_hides_the_next_smallest_too()
    {
        var protocol = new SmallStudy(SmallStudy.Classes, 60, seed: 1).Protocol;
        int[] predicted = [.. Enumerable.Repeat(0, 42), .. Enumerable.Repeat(1, 16), 2, 2];
        var scores = predicted.SelectMany(best => Enumerable.Range(0, 3).Select(output => output == best ? 0.6f : 0.2f));
        var patients = new TalliedPatients(new ScoredPatients([.. predicted.Select((_, i) => i % 3)], [.. scores], 3));
        var figures = TallyTrial.Run(protocol, [patients], 1, AsPrimary);

        Assert.Equal([14, 0, 0, 14, 0, 0, 14, 0, 0], figures.Totals["confusion"]);
        Assert.Equal([14, null, null], figures.Evaluate().ReadFindings().Curves.Confusion[0]);
    }

    private static ImmutableArray<CharacteristicRow> Describe(GroupEstimates figures) =>
        figures.Evaluate().ReadFindings().CountedCharacteristics!.Value;

    private static GroupEstimates Run(params TalliedPatients[] hospitals) => TallyTrial.Run(Binary, hospitals, draw: 1, AsPrimary);

    /// <summary>Creates patients whose age rises from 31, whose nodes alternate, and of whom every third is positive.</summary>
    private static TalliedPatients Create(int count, Func<int, double> score)
    {
        var rows = Enumerable.Range(0, count).Select(i => new double[] { 31 + i, i % 2, i % 3 == 0 ? 1 : 0 }).ToList();
        var scored = new ScoredPatients([.. rows.Select(row => (float)row[2])], [.. rows.Select((_, i) => (float)score(i))]);
        return new TalliedPatients(scored) { Rows = rows, Analysed = [.. rows.Select(row => row.Take(2).ToImmutableArray())] };
    }
}
