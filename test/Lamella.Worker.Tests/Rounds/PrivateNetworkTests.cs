namespace Lamella.Worker.Tests;

public sealed class PrivateNetworkTests
{
    private static readonly double[] Extremes = [0, 1e-30, -1, 3, 1e6, -3e38, 3e38, double.PositiveInfinity, double.NaN];

    private RandomStream random = new(1, "", "test", 0);

    public static TheoryData<string> Tasks => [.. MadeUpPrivateStudy.Tasks];

    [Theory]
    [MemberData(nameof(Tasks))]
    public void No_patient_and_no_published_value_moves_a_sum_by_more_than_1(string task)
    {
        var study = new MadeUpNetworkStudy(task, seed: 1);
        var training = study.Draw(100);
        var honest = new PrivateFit(study.Method).Try(training, seed: 1);
        var totals = study.Report(honest, training, study.Draw(60, isHeldOut: true)).Estimates.Tally.Totals;
        var moves = new List<double>();
        for (var trial = 0; trial < 45; trial++)
        {
            var spoilt = new[] { 0, 0.01, 0.5 }[trial % 3];
            var state = Array.ConvertAll(honest, value => (float)Spoil(value, spoilt));
            var others = study.Draw(3);
            List<FitPatient> all = [.. others, Spoil(study.Draw(1)[0], study.Protocol.Inputs.Bags!.Dimension)];
            var earlier = totals.Select(total => total with { Cells = [.. total.Cells.Select(cell => Spoil(cell, spoilt))] });
            moves.AddRange(MoveFit(study.Method, state, all, others));
            moves.AddRange(MoveReport(study.Method, state, new TallyTotals([.. earlier]), all, others));
        }

        Assert.All(moves, move => Assert.InRange(move, 0, 1 + 1e-9));
        Assert.Equal(1, moves.Max(), 6);
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    public void The_noise_of_two_honest_hospitals_adds_up_to_the_stated_epsilon(string task)
    {
        const int Hospitals = 4, Honest = 2;
        var method = new MadeUpNetworkStudy(task, seed: 1, epsilon: 5).Method;
        var plan = method.Tally!;
        static double GetCost(IEnumerable<double> noises) => noises.Sum(noise => 1 / (Honest * noise * noise));
        double GetReportCost(PatientGroup group) =>
            GetCost(plan.All.Where(tally => tally.Group == group).Select(tally => tally.Noise * plan.GetNoiseFactor(Hospitals, group)));

        var ofFit = GetCost(method.Schedule.Sums.Select(sum => method.GetNoise(sum, Hospitals)));
        var ofTraining = ofFit + GetReportCost(PatientGroup.Development) + (TrainingPlan.CountShare * method.Cost);

        Assert.Equal(5, PrivacyAccountant.GetEpsilon(ofTraining, PrivacySpec.Delta), 6);
        Assert.Equal(5, PrivacyAccountant.GetEpsilon(GetReportCost(PatientGroup.TestSet), PrivacySpec.Delta), 6);
    }

    [Theory]
    [InlineData("binary", 0.75)]
    [InlineData("classes", 0.65)]
    [InlineData("survival", 0.67)]
    [InlineData("number", 0.3)]
    public void The_report_finds_the_figure_of_the_network_and_that_its_slides_add(string task, double least)
    {
        var study = new MadeUpNetworkStudy(task, seed: 2);
        var training = study.Draw(500);
        var state = new PrivateFit(study.Method).Try(training, seed: 2);
        var unseen = study.Draw(1500, isHeldOut: true);

        var truth = PrivateTrial.Test(study.Method, state, unseen)!.Value;
        var reported = study.Report(state, training, unseen);

        Assert.InRange(truth, least, 1);
        Assert.Equal(truth, reported.Estimates.Overall!.Value, 0.02);
        Assert.InRange(reported.ReadFindings().SlideTest!.Z, 4, 100);
    }

    [Theory]
    [InlineData(MadeUpSlides.ClinicalRisk)]
    [InlineData(MadeUpSlides.Hospital)]
    internal void Slides_that_show_only_the_clinical_data_or_the_hospital_add_nothing(MadeUpSlides slides)
    {
        var statistics = Enumerable.Range(1, 6).Select(seed =>
        {
            var study = new MadeUpNetworkStudy("binary", (ulong)seed) { Slides = slides };
            var training = study.Draw(300);
            var state = new PrivateFit(study.Method).Try(training, (ulong)seed);
            var reported = study.Report(state, training, study.Draw(300, isHeldOut: true));
            return reported.ReadFindings().SlideTest!.Z;
        });

        // The mean of six standard normal values is within 1 of 0 in 99 % of all cases.
        Assert.InRange(statistics.Average(), -1, 1);
    }

    private static double[] Subtract(double[] first, double[] second) => [.. first.Zip(second, (a, b) => a - b)];

    private static IEnumerable<double> MoveReport(PrivateTraining method, float[] state, TallyTotals earlier, List<FitPatient> all,
        List<FitPatient> others)
    {
        foreach (var tally in method.Tally!.All)
        {
            var isHeldOut = tally.Group != PatientGroup.Development;
            double[] Sum(List<FitPatient> patients)
            {
                var scored = ReportPatient.Score(method.Schedule, state, patients.ConvertAll(one => one with { IsHeldOut = isHeldOut }));
                return tally.Sum(new TalliedPatients(new ScoredPatients([], [])) { Standardised = scored }, earlier);
            }

            yield return Vectors.GetLength(Subtract(Sum(all), Sum(others)));
        }
    }

    private IEnumerable<double> MoveFit(PrivateTraining method, float[] state, List<FitPatient> all, List<FitPatient> others)
    {
        var fit = new PrivateFit(method);
        foreach (var round in method.Schedule.Sums.GroupBy(sum => sum.Round))
        {
            var change = Subtract(fit.Sum(round.Key, state, all, _ => 0, random), fit.Sum(round.Key, state, others, _ => 0, random));
            foreach (var sum in round)
            {
                yield return Vectors.GetLength(change.AsSpan(0, sum.Cells));
                change = change[sum.Cells..];
            }

            Assert.DoesNotContain(change, cell => cell != 0);
        }
    }

    /// <summary>Gives a patient extreme values, and from one tile to more than a step reads.</summary>
    private FitPatient Spoil(FitPatient usual, int features)
    {
        var count = new[] { 1, 2, 5, 5, 5, 5, 5, 530 }[random.NextInt(8)];
        var share = new[] { 0, 0.02, 1 }[random.NextInt(3)];
        float[] tiles = [.. Enumerable.Range(0, count * features).Select(_ => (float)Spoil(random.NextGaussian(), share))];
        float[] row = [.. usual.Row.ToArray().Select(value => (float)Spoil(value, 0.15))];
        return new FitPatient(row, Spoil(usual.Outcome, 0.2), Spoil(usual.Time, 0.2)) { Tiles = new UnitTiles(count, features, Read) };

        void Read(ReadOnlySpan<int> rows, Span<float> destination)
        {
            for (var i = 0; i < rows.Length; i++)
                tiles.AsSpan(rows[i] * features, features).CopyTo(destination[(i * features)..]);
        }
    }

    private double Spoil(double value, double share) => random.NextDouble() < share ? Extremes[random.NextInt(Extremes.Length)] : value;
}
