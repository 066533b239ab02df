namespace Lamella.Worker.Tests;

/// <summary>Rows computed from sums over all hospitals: why regressions are blurred and their steps repeated.</summary>
public sealed class RebuiltRowsTests(ITestOutputHelper output)
{
    private const int Patients = 300, Numbers = 6, Carriers = 10, Tables = 5;

    [Theory]
    [InlineData(0, 0.9, 1)]
    [InlineData(PerturbedGradient.Noise, 0, 0.05)]
    [Trait("Tier", "long")]
    public void Ten_carriers_of_a_code_are_solved_from_26_fits_only_without_jitter(double jitter, double least, double most)
    {
        var solved = Enumerable.Range(1, Tables).Sum(table => CountSolvedCarriers((ulong)table, jitter));
        output.WriteLine($"jitter {jitter}: {solved} of {Tables * Carriers} carriers solved to 0.1 standard deviations");
        Assert.InRange((double)solved / (Tables * Carriers), least, most);
    }

    /// <summary>
    /// Each model is a steep step along one column. Two neighbouring ones differ in the patients between their thresholds, who are often
    /// one. A site refuses the first such model (StepCheckerTests).
    /// </summary>
    [Fact]
    public void Models_that_the_coordinator_chooses_rebuild_rows_from_exact_sums()
    {
        const int Models = 12 * LbfgsSpec.MaxRounds;
        const float Steepness = 1e5f;
        var made = MadeUpRegression.Create(MadeUpRegression.Study(Numbers), Patients);
        var hospitals = made.Hospitals.Select(h => (h.Count, Gradient: made.GradientOf(h))).ToList();
        var sums = Enumerable.Range(1, Models).Select(place =>
        {
            float[] model = [Steepness, .. new float[Numbers - 1], Steepness * 0.6f * MathF.Log(place / (Models + 1f - place))];
            var sent = hospitals.ConvertAll(h => Array.ConvertAll(h.Gradient.At(model, 0).Gradient, g => (float)(g * h.Count)));
            return model.Select((_, i) => sent.Sum(own => (double)own[i])).ToArray();
        }).ToList();

        var rows = sums.Zip(sums.Skip(1), (before, after) => after.Zip(before, (a, b) => a - b).ToArray()).ToList();
        var rebuilt = made.Hospitals.SelectMany(h => h).Count(patient => rows.Exists(row => IsNear(row, patient, 0.01)));
        output.WriteLine($"{Models} chosen models: {rebuilt} of {Patients} rows rebuilt to 0.01 standard deviations");
        Assert.InRange(rebuilt, 100, Patients);
    }

    private static bool IsNear(double[] row, Example patient, double tolerance) =>
        Enumerable.Range(0, Numbers).All(c => Math.Abs(row[c] - patient.Covariates.Span[c]) <= tolerance);

    /// <summary>Runs all fits with secret weights. The attacker gets the code's entries, and the carriers' folds and outcomes.</summary>
    private static int CountSolvedCarriers(ulong table, double jitter)
    {
        var made = MadeUpRegression.Create(MadeUpRegression.Study(Numbers + 1), Patients, table);
        Example[] patients = [.. made.Hospitals.SelectMany(h => h)
            .Select((p, i) => p with { Covariates = (float[])[.. p.Covariates.Span[..Numbers], i < Carriers ? 1 : 0] })];
        var (plan, gradient) = (made.Model.Plan["lbfgs"].Layout.Fits!, made.GradientOf(patients));
        var (blur, state) = (new Blur($"table {table}", new SiteId("all"), 1, patients.Select(p => p.PatientId)), plan.Start(1));
        var deals = made.Model.Seeds.Select(seed => made.Assign(5, (int)seed).SelectMany(folds => folds).ToArray()).ToList();
        bool IsInFit(int patient, int fit) => fit == 0 || deals[(fit - 1) / 5][patient] != (fit - 1) % 5;

        var entries = new List<CarrierSolver.Entry>();
        for (var round = 1; round <= LbfgsSpec.MaxRounds && state.Stopped.Contains(0); round++)
        {
            var models = state.Weights.Chunk(plan.Size).ToList();
            var sums = blur.AddToGradients([.. models.SelectMany((model, fit) => gradient.SumWeighted(model,
                [.. patients.Select((p, i) => IsInFit(i, fit) ? blur.WeightOf(p.PatientId) : 0)]))],
                jitter, new RunId("", "lbfgs", 1), round);
            entries.AddRange(Enumerable.Range(0, plan.Count).Where(fit => state.Stopped[fit] == 0).Select(fit => new CarrierSolver.Entry(
                models[fit], [.. Enumerable.Range(0, Carriers).Where(c => IsInFit(c, fit))], sums[(fit * plan.Size) + Numbers])));
            plan.Step(state, Array.ConvertAll(sums, sum => (double)sum), round, Patients, []);
        }

        var rows = new CarrierSolver(Numbers, [.. patients.Take(Carriers).Select(p => p.Outcome.Value)], entries, jitter + 1e-6).Solve();
        return rows.Zip(patients).Count(found => IsNear(found.First, found.Second, 0.1));
    }
}
