namespace Lamella.Worker.Tests;

public sealed class PrivateRegressionTests
{
    private static GroupFindings Describe(GroupEstimates report) =>
        new PrivateEvaluator(report, report.Plan.FindPrivate(report.Group)!).ReadFindings();

    private static readonly double[] Extremes = [0, 1e-30, -1, 3, 1e6, -3e38, 3e38, double.PositiveInfinity, double.NaN];

    private RandomStream random = new(1, "", "test", 0);

    public static TheoryData<string> Tasks => [.. MadeUpPrivateStudy.Tasks];

    [Theory]
    [MemberData(nameof(Tasks))]
    public void No_record_and_no_published_value_moves_a_sum_by_more_than_1(string task)
    {
        var study = new MadeUpPrivateStudy(task, seed: 1);
        var fit = new PrivateFit(study.Method);
        var others = study.Draw(4);
        var honest = fit.Try(study.Draw(200), seed: 1);
        var totals = study.Report(honest, study.Draw(200)).Tally.Totals;
        var moves = new List<double>();
        for (var trial = 0; trial < 60; trial++)
        {
            var spoilt = new[] { 0, 0.03, 0.5 }[trial % 3];
            var state = Array.ConvertAll(honest, value => (float)Spoil(value, spoilt));
            var usual = study.Draw(1)[0];
            float[] row = [.. usual.Row.ToArray().Select(value => (float)Spoil(value, 0.15))];
            List<FitPatient> all = [.. others, new FitPatient(row, Spoil(usual.Outcome, 0.2), Spoil(usual.Time, 0.2))];
            foreach (var round in study.Method.Schedule.Sums.GroupBy(sum => sum.Round))
            {
                var change = Subtract(fit.Sum(round.Key, state, all, _ => 0, random), fit.Sum(round.Key, state, others, _ => 0, random));
                foreach (var sum in round)
                {
                    moves.Add(Vectors.GetLength(change.AsSpan(0, sum.Cells)));
                    change = change[sum.Cells..];
                }

                Assert.DoesNotContain(change, cell => cell != 0);
            }

            var earlier =
                new TallyTotals([.. totals.Select(total => total with { Cells = [.. total.Cells.Select(c => Spoil(c, spoilt))] })]);
            TalliedPatients Score(List<FitPatient> patients) =>
                new(new ScoredPatients([], [])) { Standardised = ReportPatient.Score(study.Method.Schedule, state, patients) };
            moves.AddRange(study.Method.Tally!.All.Select(tally =>
                Vectors.GetLength(Subtract(tally.Sum(Score(all), earlier), tally.Sum(Score(others), earlier)))));
        }

        Assert.All(moves, move => Assert.InRange(move, 0, 1 + 1e-9));
        Assert.Equal(1, moves.Max(), 6);
    }

    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(2, 2, 1)]
    [InlineData(7, 7, 4)]
    [InlineData(7, 5, 2)]
    public void The_noise_of_the_honest_hospitals_adds_up_to_the_stated_epsilon(int hospitals, int present, int honest)
    {
        var method = new MadeUpPrivateStudy("binary", seed: 1, hospitals).Method;
        var plan = method.Tally!;
        var ofFit = method.Schedule.Sums.Select(sum => method.GetNoise(sum, present));
        var ofReport = plan.All.Where(tally => tally.Group == PatientGroup.Development).Select(t => t.Noise * plan.GetNoiseFactor(present));
        var training = ofFit.Concat(ofReport).Sum(noise => 1 / (honest * noise * noise)) + (TrainingPlan.CountShare * method.Cost);
        var external = plan.All.Where(tally => tally.Group == PatientGroup.External)
            .Sum(tally => Math.Pow(tally.Noise * plan.GetNoiseFactor(1, tally.Group), -2));

        Assert.All([training, external], cost => Assert.Equal(5, PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta), 6));
    }

    [Theory]
    [InlineData("binary", 1, 0.78)]
    [InlineData("binary", 0.002, 0.78)]
    [InlineData("classes", 3000, 0.68)]
    [InlineData("survival", 1, 0.65)]
    [InlineData("number", 1, 0.36)]
    public void The_released_model_is_the_tested_one_and_the_report_finds_its_figure(string task, double unit, double least)
    {
        var study = new MadeUpPrivateStudy(task, seed: 2) { Unit = unit };
        var training = study.Draw(600);
        var state = new PrivateFit(study.Method).Try(training, seed: 2);
        var unseen = study.Draw(2000, isHeldOut: true);

        var truth = PrivateTrial.Test(study.Method, state, unseen)!.Value;
        var reported = study.Report(state, unseen);

        Assert.InRange(truth, least, 1);
        Assert.Equal(truth, reported.Overall!.Value, 0.015);
        Assert.InRange(Describe(study.Report(state, training)).Figures.Find(FigureKind.ClinicalModel)!.Value!.Value, 0.05, truth - 0.05);
        var row = Vectors.Widen(unseen[0].Row.Span);
        var released = Vectors.Dot(row, Vectors.Widen(state)) + state[row.Length * study.Protocol.Task.Outputs];
        Assert.Equal(study.Method.Schedule.Model.OpenOutputs(Vectors.Widen(state))(unseen[0])[0], released, 1e-4);
    }

    [Fact]
    public void A_patients_own_outcome_does_not_lift_her_score()
    {
        var study = new MadeUpPrivateStudy("binary", seed: 3, epsilon: 100) { Strength = 0 };
        var figures = Enumerable.Range(0, 20).Select(seed => PrivateTrial.Measure(study.Method, study.Draw(60), (ulong)seed));
        Assert.InRange(figures.Average()!.Value, 0.4, 0.54);
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    public void Patients_with_the_same_code_have_the_same_score_whatever_their_outcome(string task)
    {
        // The last input is the table's one column, which becomes a code with two values.
        var study = new MadeUpPrivateStudy(task, seed: 10);
        var patients = study.Draw(400).ConvertAll(patient =>
            patient with { Row = (float[])[.. patient.Row.Span[..^1], MathF.Sign(patient.Row.Span[^1])] });
        var state = new PrivateFit(study.Method).Try(patients, seed: 10);
        var score = study.Method.Schedule.Clinical!.OpenOutputs(Vectors.Widen(state));

        var byCode = patients.GroupBy(patient => patient.Row.Span[^1]).ToList();

        Assert.Equal(2, byCode.Count);
        foreach (var alike in byCode)
        {
            var released = score(alike.First() with { IsHeldOut = true })[0];
            Assert.All(alike, patient => Assert.Equal(released, score(patient)[0], 1e-9));
        }
    }

    [Theory]
    [InlineData("binary", 40)]
    [InlineData("survival", 40)]
    [InlineData("number", 60)]
    public void A_figure_that_is_mostly_noise_has_a_wide_interval_which_covers_that_of_the_predictions(string task, int size)
    {
        var study = new MadeUpPrivateStudy(task, seed: 4, epsilon: 8);
        var few = study.Draw(size);
        var state = new PrivateFit(study.Method).Try(few, seed: 4);
        var exact = PrivateTrial.Test(study.Method, state, few)!.Value;

        var intervals = Enumerable.Range(0, 100).Select(_ => study.Report(state, few).Overall!.GetMetricInterval()).ToList();

        Assert.InRange(intervals.Count(interval => interval.Low <= exact && exact <= interval.High), 92, 100);
        Assert.True(intervals.Average(interval => interval.High - interval.Low) > 0.4);
    }

    [Theory]
    [InlineData(0.2)]
    [InlineData(1)]
    [InlineData(5)]
    public void The_C_index_of_a_strong_model_has_no_bias_whatever_time_the_dictionary_declares(double declared)
    {
        var study = new MadeUpPrivateStudy("survival", seed: 5, epsilon: 8, declared: declared) { Strength = 4 };
        var patients = study.Draw(600);
        var state = new PrivateFit(study.Method).Try(patients, seed: 5);
        var exact = PrivateTrial.Test(study.Method, state, patients)!.Value;

        var figures = Enumerable.Range(0, 20).Select(_ => study.Report(state, patients).Overall!.Value);

        Assert.True(exact > 0.8);
        Assert.Equal(exact, figures.Average(), 0.008);
    }

    [Theory]
    [InlineData(0, 0.35)]
    [InlineData(0, 3)]
    [InlineData(1.5, 1)]
    [InlineData(3, 1)]
    public void R2_has_no_bias_if_the_predictions_are_shifted_or_the_dictionary_is_off(double shift, double declared)
    {
        var study = new MadeUpPrivateStudy("number", seed: 5, epsilon: 8, declared: declared);
        var state = new PrivateFit(study.Method).Try(study.Draw(600), seed: 5);
        var external = study.Draw(500, isHeldOut: true).ConvertAll(patient => patient with { Outcome = patient.Outcome + shift });
        var unexplained = 1 - PrivateTrial.Test(study.Method, state, external)!.Value;

        var figures = Enumerable.Range(0, 60).Select(_ => 1 - study.Report(state, external).Overall!.Value);

        Assert.Equal(1, figures.Average() / unexplained, 0.03);
    }

    [Fact]
    public void Noise_does_not_lift_the_R2_of_a_useless_model()
    {
        var study = new MadeUpPrivateStudy("number", seed: 7) { Strength = 0 };
        var patients = study.Draw(460);
        var state = new PrivateFit(study.Method).Try(patients, seed: 7);
        var exact = PrivateTrial.Test(study.Method, state, patients)!.Value;

        var figures = Enumerable.Range(0, 200).Select(_ => study.Report(state, patients).Overall?.Value);

        Assert.Equal(exact, figures.Average()!.Value, 0.01);
    }

    [Theory]
    [InlineData("skewed")]
    [InlineData("low outliers")]
    [InlineData("normal")]
    public void Outliers_widen_the_interval_of_R2_until_it_covers_the_ordinary_one(string kind)
    {
        var study = new MadeUpPrivateStudy("number", seed: 11);
        var patients = study.Draw(2000).Select((patient, i) => kind switch
        {
            "skewed" => patient with { Outcome = Math.Exp(0.9 * patient.Outcome) / 5 },
            "low outliers" when i % 40 == 0 => patient with { Outcome = -12 },
            _ => patient,
        }).ToList();
        var state = new PrivateFit(study.Method).Try(patients, seed: 11);
        var exact = PrivateTrial.Test(study.Method, state, patients)!.Value;

        var reports = Enumerable.Range(0, 10).Select(_ => study.Report(state, patients)).ToList();

        Assert.All(reports, report => Assert.Equal(kind != "normal", Describe(report).Totals.HasOutliers));
        Assert.All(reports, report => Assert.InRange(exact, report.Overall!.GetInterval().Low, report.Overall.GetInterval().High));
    }

    [Fact]
    public void The_interval_of_a_mean_AUC_is_as_wide_as_its_spread_over_samples()
    {
        var study = new MadeUpPrivateStudy("classes", seed: 9, epsilon: 100) { Strength = 0 };
        var state = new PrivateFit(study.Method).Try(study.Draw(300), seed: 9);

        var figures = Enumerable.Range(0, 400).Select(_ => study.Report(state, study.Draw(90, isHeldOut: true)).Overall!).ToList();

        var spread = Math.Sqrt(figures.Average(figure => Math.Pow(figure.Value - 0.5, 2)));
        var width = figures.Select(figure => figure.GetInterval()).Average(interval => interval.High - interval.Low);
        Assert.InRange(width / (2 * Interval.Z95 * spread), 0.9, 1.1);
    }

    [Fact]
    public void A_poor_R2_is_shown_where_a_good_one_would_be()
    {
        var study = new MadeUpPrivateStudy("number", seed: 6);
        var state = new PrivateFit(study.Method).Try(study.Draw(600), seed: 6);
        var external = study.Draw(200, isHeldOut: true);
        var mirrored = external.ConvertAll(patient => patient with { Outcome = 2.6 - patient.Outcome });

        Assert.InRange(study.Report(state, external).Overall!.Value, 0.2, 0.6);
        Assert.InRange(study.Report(state, mirrored).Overall!.Value, -2, -0.5);
    }

    [Fact]
    public void Eigenvalues_are_mapped_as_by_hand()
    {
        // [[1, 2], [2, 1]] has the eigenvalues 3 and -1, and the square [[5, 4], [4, 5]].
        var square = SymmetricMatrix.Unpack([1, 2 * Math.Sqrt(2), 1]).MapEigenvalues(value => value * value);
        Assert.Equal([5, 4], square.Apply([1, 0]).Select(cell => Math.Round(cell, 6)));
    }

    private static double[] Subtract(double[] first, double[] second) => [.. first.Zip(second, (a, b) => a - b)];

    private double Spoil(double value, double share) => random.NextDouble() < share ? Extremes[random.NextInt(Extremes.Length)] : value;
}
