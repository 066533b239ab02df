namespace Lamella.Architecture.Tests;

/// <summary>A small sample of what <c>bench analyses claims</c> measures, and what the totals of the analyses reveal.</summary>
public sealed class AnalysesAccuracyTests
{
    /// <summary>The values are those of the benchmark's oracle, R with its package survival.</summary>
    [Theory]
    [InlineData(false, 400, 0.33624, 0.65733)]
    [InlineData(false, 160, 0.01209, 0.75414)]
    [InlineData(true, 400, 0.48083, 0.34552)]
    public void Without_noise_ratios_are_those_of_R(bool isSurvival, int patients, double score, double term)
    {
        var study = new MadeUpAnalyses(5) { IsSurvival = isSurvival, Signal = 0.7 }.Run(seed: 1, patients);

        var totals = TallyTrial.RunExactly(study.Tallies.All, study.Hospitals);

        var found = study.Plan.Adjusted!.Read(totals, varianceFactor: 1);
        Assert.Equal(score, found[0]!.Value, 1e-4);
        Assert.Equal(term, found[1]!.Value, 1e-4);
    }

    [Fact]
    public void The_score_test_of_two_risk_groups_is_the_stratified_log_rank_test()
    {
        var study = new MadeUpAnalyses(5) { IsSurvival = true, Signal = 0.7 }.Run(seed: 1, patients: 400);
        var plan = (study.Protocol with { Analyses = study.Protocol.Analyses! with { RiskGroups = 2 } }).Plan.Methods[0].Tally!;
        var totals = TallyTrial.RunExactly(plan.All, study.Hospitals);
        var (excess, variance) = (0.0, 0.0);
        foreach (var own in study.Hospitals)
        {
            var patients = plan.Effects.RiskGroups!.AssignGroups(own, totals).Zip(own.Scored.Time, own.Scored.Outcome).ToList();
            foreach (var (group, time, _) in patients.Where(patient => patient.Third == 1))
            {
                var share = patients.Where(other => other.Second >= time).Average(other => other.First);
                excess += group - share;
                variance += share * (1 - share);
            }
        }

        Assert.Equal(excess * excess / variance, plan.Effects.RiskGroups!.Fit.ReadScoreTest(totals, varianceFactor: 1)!.Value, 0.01);
    }

    [Theory]
    [InlineData(false, false, 0, 3)]
    [InlineData(true, false, 8, 40)]
    [InlineData(false, true, 8, 40)]
    [Trait("Tier", "long")]
    public void Useless_slides_seem_to_add_only_if_a_rule_is_broken(bool isPooled, bool hasWholeScore, int least, int most) =>
        Assert.InRange(
        Enumerable.Range(1, 40)
            .Count(seed => new MadeUpAnalyses(5) { IsPooled = isPooled, HasWholeScore = hasWholeScore }.Claim(seed).Adds),
        least, most);

    /// <summary>The ratio of such a code tends to 0, and its patients then count as little as if they were left out.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_code_without_events_loses_its_ratio_and_the_score_is_still_adjusted_for_it(bool isSurvival)
    {
        var study = new MadeUpAnalyses(5) { IsSurvival = isSurvival, Signal = 0.7 }.Run(seed: 1);
        var hospitals = study.Hospitals.ConvertAll(h => h with
        {
            Analysed = [.. h.Scored.Outcome.Select((outcome, row) => ImmutableArray.Create(outcome == 0 && row % 6 == 0 ? 0.5 : -0.5))],
        });
        var exact = study.Plan.Subgroups[0].Fit.Read(TallyTrial.RunExactly(study.Tallies.All, hospitals), varianceFactor: 2)[0]!;

        var draws = TallyTrial.Repeat(10, draw => study.Plan.Adjusted!.Read(TallyTrial.Run(study.Protocol, hospitals, draw).Totals, 2));

        Assert.All(draws, found => Assert.Null(found[1]));
        Assert.All(draws, found => Assert.Equal(exact.Value, found[0]!.Value, 0.25 * exact.StandardError));
        Assert.All(draws, found => Assert.Equal(exact.StandardError, found[0]!.StandardError, 0.05 * exact.StandardError));
    }

    [Fact]
    public void Totals_about_clinical_terms_leave_with_one_noise_whatever_the_model_and_all_others_with_their_own()
    {
        var study = new MadeUpAnalyses(5).Run(seed: 1);
        var (plan, hospital, draws) = (study.Tallies, study.Hospitals[0], new Blur("secret", new SiteId("h"), 1, []));
        Dictionary<string, string> Send(string model) => SendAll(plan, hospital, draws, model)
            .ToDictionary(total => total.Name, total => string.Join(' ', total.Cells));

        var (first, again, other) = (Send("regression"), Send("regression"), Send("network"));

        Assert.Equal(first, again);
        Assert.Contains("alone:term1-step-5", first.Keys);
        Assert.All(plan.All.Where(tally => tally.Noise > 0 && tally.IsSent(isPrimary: false)), tally => Assert.Equal(
            tally.Name is "flow" or "table" || tally.Name.StartsWith("alone:", StringComparison.Ordinal)
                || tally.Name.StartsWith("tile-count", StringComparison.Ordinal),
            first[tally.Name] == other[tally.Name]));
    }

    /// <summary>With exact sums, two tallies that differ by one patient would give her value.</summary>
    [Fact]
    public void The_difference_of_two_tallies_rebuilds_no_value_of_the_patient_who_left()
    {
        var study = new MadeUpAnalyses(5).Run(seed: 1);
        var (plan, all) = (study.Tallies, study.Hospitals[0]);
        var step = plan.All.Single(tally => tally.Name == "alone:term1-step-1");
        double Exact(TalliedPatients some) => step.Sum(some, new TallyTotals([]))[0];
        double Sent(TalliedPatients some) =>
            SendAll(plan, some, new Blur("secret", new SiteId("h"), 1, []), "").Single(t => t.Name == step.Name).Cells[0];

        var errors = Enumerable.Range(0, 30).Select(left => Enumerable.Range(0, all.Scored.Count).Where(row => row != left).ToArray())
            .Select(rows => new TalliedPatients(all.Scored.Take(rows)) { Analysed = [.. rows.Select(row => all.Analysed[row])] })
            .Select(rest => Sent(all) - Sent(rest) - (Exact(all) - Exact(rest))).ToList();

        Assert.DoesNotContain(errors, error => Math.Abs(error) < 5e-5);
        Assert.InRange(Math.Sqrt(errors.Average(error => Math.Pow(error - errors.Average(), 2))), 0.7 * Tally.SumNoise,
            1.3 * Tally.SumNoise);
    }

    /// <summary>Takes all rounds at one hospital, which adds all the noise.</summary>
    private static ImmutableArray<TallyTotal> SendAll(TallyPlan plan, TalliedPatients patients, Blur draws, string model)
    {
        var totals = ImmutableArray<TallyTotal>.Empty;
        for (var round = 0; round < plan.Rounds; round++)
        {
            var attempt = new AttemptOrder(1, 1, [], KeepsState: false) { Tally = totals, Exact = TallyTrial.AsOtherModel };
            var file = plan.Sum(round, patients, attempt, draws, model);
            totals = totals.AddRange(plan.Read(round, Array.ConvertAll(file, cell => (double)cell)));
        }

        return totals;
    }
}
