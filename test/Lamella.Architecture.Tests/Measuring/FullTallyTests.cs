using MathNet.Numerics.Distributions;

namespace Lamella.Architecture.Tests;

/// <summary>The statistics of the tally's second version, with their noise, against values from the patients themselves.</summary>
public sealed class FullTallyTests
{
    private static readonly StudyProtocol Binary = TallyTrial.Binary with { Analyses = new AnalysesSpec { Version = 2 } };

    private readonly Random random = new(5);

    [Fact]
    public void Scores_in_two_tight_clusters_get_their_AUC()
    {
        var hospitals = CreateHospitals(70, i =>
        {
            var cluster = i % 2 == 0 ? -1.5 : 1.5;
            var detail = NextNormal();
            return (Logit: cluster + (0.2 * detail), Truth: (0.3 * cluster) + (1.5 * detail));
        });
        var all = Join(hospitals);
        var exact = RocAuc.Of(all.Scores, all.Outcome)!.Value;

        var mean = TallyTrial.Repeat(20, draw => TallyTrial.Run(Binary, hospitals, draw).Overall!.Value).Average();

        Assert.Equal(exact, mean, tolerance: 0.01);
    }

    [Theory]
    [InlineData(-1, 0.1)]
    [InlineData(-4, 1)]
    [InlineData(-5, 0.3)]
    [InlineData(-6, 2)]
    [InlineData(5, 1)]
    public void Scores_are_standardised_however_rare_the_outcome_is(double mean, double deviation)
    {
        var hospitals = CreateHospitals(100, _ => (Logit: mean + (deviation * NextNormal()), Truth: 0));
        var scale = new FoldScale("score", Binary, patients => patients.Scored.Scores);

        var totals = TallyTrial.RunExactly(scale.Declare(), hospitals);

        var standardised = hospitals.SelectMany(hospital => scale.Standardise(hospital, totals)).ToList();
        Assert.Equal(0, standardised.Average(), tolerance: 0.05);
        Assert.Equal(1, Math.Sqrt(standardised.Average(score => score * score)), tolerance: 0.1);
    }

    [Fact]
    public void Scores_beyond_the_bound_of_their_sums_get_their_AUC()
    {
        var hospitals = CreateHospitals(200, _ =>
        {
            var risk = NextNormal();
            return (Logit: risk - 11, Truth: 1.5 * risk);
        });
        var all = Join(hospitals);

        var figures = TallyTrial.Run(Binary, hospitals, draw: 1);

        Assert.Equal(RocAuc.Of(all.Scores, all.Outcome)!.Value, figures.Overall!.Value, tolerance: 0.01);
    }

    [Theory]
    [InlineData(2.5, 0.1)]
    [InlineData(1.5, 1.0)]
    [InlineData(0.5, 3.0)]
    public void The_calibration_slope_and_the_Brier_score_are_those_of_the_predictions(double spread, double slope)
    {
        var hospitals = CreateHospitals(150, _ =>
        {
            var logit = spread * NextNormal();
            return (logit, Truth: (slope * logit) - 0.7);
        });
        var all = Join(hospitals);
        var exact = Calibration.Line(all.Scores, all.Outcome)!.Value;

        var figures = TallyTrial.Run(Binary, hospitals, draw: 1);

        var tallied = figures.Plan.Slope!.Read(figures.Totals)!;
        Assert.Equal(exact.Slope, tallied.Value, tolerance: exact.SlopeError / 4);
        Assert.Equal(exact.SlopeError, tallied.StandardError, tolerance: exact.SlopeError / 10);
        var brier = all.Scores.Zip(all.Outcome, (p, y) => Math.Pow(p - y, 2)).Average();
        Assert.Equal(brier, BrierScore.Read(figures.Totals, figures.Patients).Value, tolerance: 0.002);
    }

    [Fact]
    public void The_median_follow_up_is_that_of_the_censoring_times_although_half_die_earlier()
    {
        var months = new Variable { Name = "months", Type = VariableType.Number, KnownAt = KnownAt.Later, Typical = 35, Spread = 25 };
        var model = Binary with { Task = new SurvivalTask("months", "y"), Dictionary = Binary.Dictionary.Add(months) };
        var hospitals = new List<TalliedPatients>();
        for (var hospital = 0; hospital < 3; hospital++)
        {
            // Follow-up ends evenly between 20 and 100 months.
            var patients = Enumerable.Range(0, 300)
                .Select(i => (End: 20 + (80f * i / 300), Death: Exponential.Sample(random, 0.012))).ToList();
            float[] events = [.. patients.Select(patient => patient.Death < patient.End ? 1 : 0)];
            float[] times = [.. patients.Select(patient => (float)Math.Min(patient.Death, patient.End))];
            hospitals.Add(new TalliedPatients(new ScoredPatients(events, new float[300], 1, times)));
        }

        var figures = TallyTrial.Run(model, hospitals, draw: 1);

        Assert.Equal(60, figures.Plan.FollowUp!.Read(figures.Totals, figures.Patients)!.Value, tolerance: 3);
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Slides_that_mirror_one_of_many_columns_seem_to_add_only_beside_the_clinical_score_alone()
    {
        const int Studies = 100;
        int CountClaims(double ownSignal, bool hasColumns) =>
            TallyTrial.Repeat(Studies, seed => ClaimsGain(seed, ownSignal, hasColumns)).Count(claim => claim);

        var byScoreAlone = CountClaims(ownSignal: 0, hasColumns: false);
        var withMirror = CountClaims(ownSignal: 0, hasColumns: true);
        var power = CountClaims(ownSignal: 1, hasColumns: true);

        TestContext.Current.TestOutputHelper!.WriteLine($"Of {Studies}: score alone {byScoreAlone}, both {withMirror}, power {power}");
        Assert.InRange(byScoreAlone, 20, Studies);
        Assert.InRange(withMirror, 0, 5);
        Assert.InRange(power, 80, Studies);
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Slides_that_mirror_thirty_rare_codes_do_not_add()
    {
        const int Studies = 40;
        int CountClaims(double ownSignal) => TallyTrial.Repeat(Studies, seed => ClaimsGainOverCodes(seed, ownSignal)).Count(claim => claim);

        Assert.InRange(CountClaims(ownSignal: 0), 0, 2);
        Assert.InRange(CountClaims(ownSignal: 1), 28, Studies);
    }

    [Theory]
    [InlineData(new[] { 46.4, 45.9 }, 90, new[] { 45, 45 })]
    [InlineData(new[] { -2.5, 7.2, 12.1 }, 17, new[] { 0, 6, 11 })]
    [InlineData(new[] { 1.5, 2.0 }, 0, new[] { 0, 0 })]
    public void Noisy_counts_become_the_nearest_whole_numbers_with_the_known_sum(double[] counts, int sum, int[] expected) =>
        Assert.Equal(expected, WholeCounts.Fit(counts, sum));

    /// <summary>The first of 25 columns decides the outcome. The clinical weights have the error of a fit on 240 patients.</summary>
    private static bool ClaimsGain(int seed, double ownSignal, bool hasColumns)
    {
        const int Columns = 25;
        var chance = new Random(seed);
        double[] Draw(int count) => [.. Normal.Samples(chance, 0, 1).Take(count)];
        ImmutableArray<string> names = [.. Enumerable.Range(0, Columns).Select(column => $"x{column}")];
        var model = Binary with
        {
            Dictionary = Binary.Dictionary.AddRange(
                names.Select(name => new Variable { Name = name, Type = VariableType.Number, KnownAt = KnownAt.Diagnosis })),
            Inputs = new InputSpec { Clinical = names, Bags = new BagInput { Dimension = 1 } },
        };
        var weights = Array.ConvertAll(Draw(Columns), error => 0.16 * error);
        weights[0] += 1.5;

        var hospitals = new List<TalliedPatients>();
        for (var hospital = 0; hospital < 3; hospital++)
        {
            var patients = Enumerable.Range(0, 100).Select(_ => (Values: Draw(Columns), Tissue: Draw(1)[0])).ToList();
            var risks = patients.Select(p => Sigmoid((1.5 * p.Values[0]) + (ownSignal * p.Tissue)));
            float[] outcomes = [.. risks.Select(risk => chance.NextDouble() < risk ? 1 : 0)];
            float[] slides = [.. patients.Select(p => Sigmoid(p.Values[0] + (0.5 * p.Tissue)))];
            hospitals.Add(new TalliedPatients(new ScoredPatients(outcomes, slides))
            {
                OfSlides = slides,
                Clinical = [.. patients.Select(p => Sigmoid(NewtonStep.Dot(p.Values, weights)))],
                Covariates = patients.ConvertAll(p => Array.ConvertAll(p.Values, value => hasColumns ? (float)value : 0)),
            });
        }

        return ClaimsGain(model, hospitals, seed);
    }

    /// <summary>A histotype decides the outcome. All its codes are dropped, so the clinical model knows nothing.</summary>
    private static bool ClaimsGainOverCodes(int seed, double ownSignal)
    {
        var chance = new Random(seed);
        ImmutableArray<int> codes = [.. Enumerable.Range(0, 30)];
        var effects = Normal.Samples(chance, 0, 1).Take(codes.Length).ToList();
        var histotype = new Variable { Name = "histotype", Type = VariableType.Code, KnownAt = KnownAt.Diagnosis };
        var model = Binary with
        {
            Dictionary = Binary.Dictionary.Add(histotype with { Codes = [.. codes.Select(code => $"type{code}")] }),
            Inputs = new InputSpec { Clinical = [histotype.Name], Bags = new BagInput { Dimension = 1 } },
        };

        var hospitals = new List<TalliedPatients>();
        for (var hospital = 0; hospital < 3; hospital++)
        {
            var patients = Normal.Samples(chance, 0, 1).Take(100).Select(own => (Code: chance.Next(codes.Length), Tissue: own)).ToList();
            var risks = patients.Select(p => Sigmoid((1.5 * effects[p.Code]) + (ownSignal * p.Tissue)));
            float[] outcomes = [.. risks.Select(risk => chance.NextDouble() < risk ? 1 : 0)];
            float[] slides = [.. patients.Select(p => Sigmoid(effects[p.Code] + (0.5 * p.Tissue)))];
            hospitals.Add(new TalliedPatients(new ScoredPatients(outcomes, slides))
            {
                OfSlides = slides,
                Covariates = patients.ConvertAll(p => codes.Select(code => code == p.Code ? 1f : 0).ToArray()),
                RareColumns = codes,
            });
        }

        return ClaimsGain(model, hospitals, seed);
    }

    private static bool ClaimsGain(StudyProtocol model, List<TalliedPatients> hospitals, int seed)
    {
        var figures = TallyTrial.Run(model, hospitals, seed);
        return figures.Plan.SlideGain!.Fits[0].ReadFirst(figures.Totals, figures.VarianceFactor)?.GetInterval().Low > 0;
    }

    private static float Sigmoid(double logit) => (float)(1 / (1 + Math.Exp(-logit)));

    private static ScoredPatients Join(List<TalliedPatients> hospitals) =>
        new([.. hospitals.SelectMany(hospital => hospital.Scored.Outcome)], [.. hospitals.SelectMany(hospital => hospital.Scored.Scores)]);

    private double NextNormal() => Normal.Sample(random, 0, 1);

    private List<TalliedPatients> CreateHospitals(int size, Func<int, (double Logit, double Truth)> createPatient)
    {
        var hospitals = new List<TalliedPatients>();
        for (var hospital = 0; hospital < 3; hospital++)
        {
            var patients = Enumerable.Range(0, size).Select(createPatient).ToList();
            float[] outcomes = [.. patients.Select(patient => random.NextDouble() < Sigmoid(patient.Truth) ? 1 : 0)];
            var scored = new ScoredPatients(outcomes, [.. patients.Select(patient => Sigmoid(patient.Logit))]);
            hospitals.Add(new TalliedPatients(scored) { Rows = [.. outcomes.Select(outcome => new double[] { outcome })] });
        }

        return hospitals;
    }
}
