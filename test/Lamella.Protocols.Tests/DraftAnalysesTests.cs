namespace Lamella.Protocols.Tests;

public sealed class DraftAnalysesTests
{
    [Theory]
    [InlineData(6, 0.05, 0.2)]
    [InlineData(12, 0.1, 0.2)]
    [InlineData(18, 0.1, 0.2)]
    [InlineData(22, 0.2, 0.3)]
    [InlineData(67, 0.2, 0.7)]
    [InlineData(98, 0.2, 0.9)]
    public void One_threshold_is_a_fifth_and_the_other_is_near_the_prevalence(int positives, double first, double second) =>
        Assert.Equal([first, second], DraftAnalyses.ChooseThresholds(positives, patients: 100));

    [Theory]
    [InlineData("side age_at_diagnosis histological_grade ajcc_pathologic_stage")]
    [InlineData("sex Age Gleason pT")]
    [InlineData("smoker age Grading UICC-Stadium")]
    public void Stage_and_grade_are_adjusted_for_before_age_and_the_rest(string leastImportantFirst)
    {
        var names = leastImportantFirst.Split(' ');

        Assert.Equal(Enumerable.Reverse(names), names.OrderBy(DraftAnalyses.RankTerm));
    }

    [Theory]
    [InlineData("months", "died", "survival")]
    [InlineData("followup_days", "vital_status", "survival")]
    [InlineData("time", "relapse", "time to relapse")]
    [InlineData("days_to_recurrence", "event", "time to recurrence")]
    [InlineData("os_months", "os_event", "overall survival")]
    public void A_survival_study_is_named_after_what_happens(string time, string happening, string name) =>
        Assert.Equal(name, VariableNames.NameEndpoint(time, happening));
}
