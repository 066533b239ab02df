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
    [InlineData("number_of_resected_lymph_nodes hpv_association_p16 age number_of_positive_lymph_nodes pT_stage")]
    [InlineData("smoking primary_tumor_site age")]
    [InlineData("sex Age Gleason pT")]
    [InlineData("smoker age Grading UICC-Stadium")]
    public void Stage_and_grade_are_adjusted_for_before_age_and_the_rest(string leastImportantFirst)
    {
        var names = leastImportantFirst.Split(' ');

        Assert.Equal(Enumerable.Reverse(names), names.OrderBy(DraftAnalyses.RankTerm));
    }

    [Theory]
    [InlineData("I=60 II=70 III=67 IV=3", 8, "I II III/IV")]
    [InlineData("T1=50 T2a=8 T2b=40 T3=90 TX=4", 8, "T1 T2a/T2b T3/TX")]
    [InlineData("I=60 II=30 III=50 IV=40", 2, "I II/III IV")]
    [InlineData("larynx=90 mouth=80 nose=5 throat=25", 8, "larynx mouth nose/throat")]
    [InlineData("G1=5 G2=100 GX=60", 8, "G1 G2 GX")]
    public void Rare_levels_join_a_neighbour(string counts, int maxTerms, string expected)
    {
        var cells = counts.Split(' ').Select(cell => cell.Split('=')).ToList();
        var variable = new Variable
        {
            Name = "factor",
            Type = VariableType.Code,
            Codes = [.. cells.Select(cell => cell[0])],
            KnownAt = KnownAt.Diagnosis,
        };
        double Count(List<int> codes) => codes.Sum(code => int.Parse(cells[code][1]));

        var levels = new LevelMerger(variable, Count, codes => Count(codes) >= 20).Merge(maxTerms);

        Assert.Equal(expected, string.Join(' ', levels.Variable.Codes));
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
