namespace Lamella.Federation.Tests;

/// <summary>The test of proportional hazards, the AUC at fixed times and the cut-offs, on made-up patients.</summary>
public sealed class SurvivalOverTimeTests
{
    private static readonly int[] Patients = [.. Enumerable.Range(0, 150)];

    /// <summary>The values are those of cox.zph in R's survival 3.8, after coxph with Breslow's ties.</summary>
    [Theory]
    [InlineData(false, 9.38809062, 1.35057022, 10.24239966)]
    [InlineData(true, 5.219464506, 0.954930173, 5.783581342)]
    public void The_test_of_proportional_hazards_agrees_with_R(bool isTied, double ofScore, double ofCode, double ofAll)
    {
        // Nobody has the last code.
        var rows = Patients.Select(i =>
            new FitRow([ScoreOf(i), .. ClinicalTerms.GetIndicators(i * 7 % 3, 4)], HasEvent(i), TimeOf(i, isTied)));

        var fit = ProportionalHazards.Fit([[.. rows]])!;

        Assert.Equal(ofScore, fit.Test(term => term == 0)!.Value.ChiSquared, 1e-5);
        Assert.Equal(ofCode, fit.Test(term => term > 0)!.Value.ChiSquared, 1e-5);
        Assert.Equal(ofAll, fit.Test(_ => true)!.Value.ChiSquared, 1e-5);
        Assert.Equal(3, fit.Test(_ => true)!.Value.Freedom);
        Assert.Null(fit.Test(term => term == 3));
    }

    /// <summary>The values are those of cox.zph with strata(hospital). Patients of the second hospital live four times as long.</summary>
    [Fact]
    public void Hospitals_with_other_baselines_are_strata_of_that_test()
    {
        FitRow Describe(int i) =>
            new([ScoreOf(i), .. ClinicalTerms.GetIndicators(i * 7 % 3, 3)], HasEvent(i), TimeOf(i, isTied: true) * (1 + (3 * (i % 2))));

        var fit = ProportionalHazards.Fit([.. Patients.GroupBy(i => i % 2).Select(own => own.Select(Describe).ToList())])!;

        Assert.Equal(2.711335814, fit.Test(term => term == 0)!.Value.ChiSquared, 1e-5);
        Assert.Equal(1.048435707, fit.Test(term => term > 0)!.Value.ChiSquared, 1e-5);
        Assert.Equal(3.644057571, fit.Test(_ => true)!.Value.ChiSquared, 1e-5);
    }

    /// <summary>The values are those of cumulative_dynamic_auc in scikit-survival 0.28, and their jackknife errors.</summary>
    [Theory]
    [InlineData(15, 0.6533725096, 0.06117)]
    [InlineData(30, 0.7616318104, 0.04245)]
    [InlineData(50, 0.8366683642, 0.03780)]
    public void The_AUC_at_a_time_agrees_with_scikit_survival(float time, double expected, double error)
    {
        var auc = TimeDependentAuc.Measure(Score(), time)!;

        Assert.Equal(expected, auc.Value, 1e-9);
        Assert.Equal(error, auc.StandardError, 0.03 * error);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(200)]
    public void A_time_without_cases_or_controls_has_no_AUC(float time) => Assert.Null(TimeDependentAuc.Measure(Score(), time));

    [Fact]
    public void Cut_offs_give_equal_groups_and_are_nobodys_score()
    {
        float[] scores = [.. Enumerable.Range(0, 90).Select(i => i / 100f)];

        Assert.Equal([0.295, 0.595], RiskDivision.DivideEqually(scores, groups: 3));
        Assert.Equal([0.5], RiskDivision.DivideEqually([0, 0, 0, 0, 1, 1], groups: 3));
    }

    private static double ScoreOf(int i) => (i * 37 % 101 / 50.0) - 1;

    private static bool HasEvent(int i) => i * 11 % 7 < 5;

    private static double TimeOf(int i, bool isTied)
    {
        var time = 1 + (i * 53 % 151 * (1.5 - ScoreOf(i)) / 4);
        return isTied ? (int)(time / 6) + 1 : time + (i / 1024.0);
    }

    private static ScoredPatients Score() => new(
        [.. Patients.Select(i => HasEvent(i) ? 1f : 0)],
        [.. Patients.Select(i => (float)ScoreOf(i))],
        time: [.. Patients.Select(i => (float)TimeOf(i, isTied: false))]);
}
