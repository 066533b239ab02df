namespace Lamella.Evidence.Tests;

/// <summary>A study is written as its hospitals a, b, c and so on, each as events/patients. A star marks an external one.</summary>
public sealed class WithholdingTests
{
    [Theory]
    [InlineData("20/60 12/30 9/25", "", "")]
    [InlineData("20/60 12/30 9/25 0/14", "cd", "")]
    [InlineData("20/60 12/30 9/25 14/14", "cd", "")]
    [InlineData("20/60 12/30 1/25 3/14", "bcd", "")]
    [InlineData("20/60 12/30 3/25 3/14", "cd", "")]
    [InlineData("20/60 12/30 4/25 4/14", "bcd", "")]
    [InlineData("20/60 12/30 4/45 7/7", "bcd", "")]
    [InlineData("20/60 12/30 0/45 32/36", "bcd", "")]
    [InlineData("20/60 12/30 9/25 1/3", "cd", "cd")]
    [InlineData("20/60 12/30 4/35 2/3", "cd", "cd")]
    [InlineData("20/60 12/30 2/4 2/3 1/3", "cde", "cde")]
    [InlineData("20/60 12/30 15/40* 2/20*", "cd", "")]
    public void A_further_hospital_is_withheld_only_where_the_small_ones_do_not_hide_each_other(string study, string figures, string sizes)
    {
        var withholding = Withholding.Decide([Parse(study)]);

        Assert.Equal((figures, sizes), (Join(withholding.Figures), Join(withholding.Sizes)));
    }

    [Fact]
    public void A_tiny_group_is_left_out_of_the_size_of_the_study() =>
        Assert.Equal(3, Withholding.Decide([Parse("20/60 12/30 1/3*")]).UncountedPatients);

    [Fact]
    public void A_c_index_stays_while_the_counts_of_events_go()
    {
        var withholding = Withholding.Decide([Parse("20/60 12/30 0/14") with { FiguresShowOutcomes = false }]);

        Assert.Equal(("c", "abc"), (Join(withholding.Figures), Join(withholding.Outcomes)));
    }

    [Theory]
    [InlineData("20/60 12/30; 20/60 12/30", false, "")]
    [InlineData("20/60 12/30; 26/75 12/30", false, "")]
    [InlineData("20/60 12/30; 22/75 12/30", true, "a")]
    [InlineData("20/60 12/30; 20/110 12/30", true, "a")]
    [InlineData("20/60 12/30; 21/60 12/30", true, "a")]
    [InlineData("20/60 12/30; 26/75 14/38", false, "ab")]
    [InlineData("20/60 12/30; 20/60 12/30 1/20", true, "c")]
    [InlineData("20/60 12/30 1/9; 20/60 12/30 9/30", false, "bc")]
    [InlineData("20/60 12/30; 26/75 12/30; 27/82 12/30", true, "a")]
    [InlineData("20/60 12/30 10/25*; 21/66 12/30 10/25", true, "a")]
    [InlineData("20/60 12/30 10/25; 21/66 12/30", true, "a")]
    public void A_retraining_withholds_what_differs_by_a_few_patients(string studies, bool hidesOutcomes, string figures)
    {
        var withholding = Withholding.Decide([.. studies.Split("; ").Select(Parse)]);

        Assert.Equal(hidesOutcomes, withholding.Hides(PatientGroup.Development, CountKind.Outcomes));
        Assert.Equal(figures, Join(withholding.Figures));
    }

    [Theory]
    [InlineData(new[] { 20, 10, 30, 9 }, new[] { 26, 15, 30, 9 }, false)]
    [InlineData(new[] { 20, 10, 30, 9 }, new[] { 26, 15, 38, 9 }, true)]
    [InlineData(new[] { 20, 2, 30, 9 }, new[] { 26, 8, 30, 9 }, true)]
    public void A_retraining_compares_the_outcomes_of_each_subgroup(int[] before, int[] now, bool isWithheld)
    {
        var key = new CountKey(CountKind.SubgroupEvents, "grade");
        var group = new GroupCounts(PatientGroup.Development, Patients: 0, Hospitals: []);
        StudyCounts Count(int[] pairs) => new(5, FiguresShowOutcomes: true, [group with { Exact = group.Exact.Add(key, pairs) }]);

        Assert.Equal(isWithheld, Withholding.Decide([Count(before), Count(now)]).Hides(group.Group, key.Kind, key.Variable));
    }

    [Theory]
    [InlineData("20/60 12/30*; 20/90 12/30*", true)]
    [InlineData("20/60 12/30*; 23/90 12/30*", true)]
    [InlineData("20/60 12/30*; 30/90 13/35*", false)]
    [InlineData("20/60 12/30*; 31/90", false)]
    [InlineData("20/60 12/30; 31/90", false)]
    [InlineData("20/60 12/30; 22/90", true)]
    public void The_models_are_compared_in_public_if_all_new_patients_have_enough_of_each_outcome(string studies, bool isHidden) =>
        Assert.Equal(isHidden, Withholding.Decide([.. studies.Split("; ").Select(Parse)]).HidesComparison);

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void An_outcome_that_nobody_has_looks_like_a_rare_one(int events) =>
        Assert.Equal([new ShownCount(26, 30), new ShownCount(0, 4)], ShownCount.HideOutcomes([30 - events, events], smallestCell: 5));

    private static string Join(IEnumerable<SiteId> sites) => string.Concat(sites.Order());

    private static StudyCounts Parse(string study)
    {
        var groups = new List<GroupCounts>();
        var byRole = study.Split(' ').Index().GroupBy(one => one.Item.EndsWith('*') ? PatientGroup.External : PatientGroup.Development);
        foreach (var group in byRole)
        {
            var hospitals = group.Select(one => ParseHospital(one.Index, one.Item)).ToImmutableArray();
            groups.Add(new GroupCounts(group.Key, hospitals.Sum(hospital => hospital.Patients), hospitals)
            {
                Outcomes = [hospitals.Sum(hospital => hospital.Outcomes[0].Low), hospitals.Sum(hospital => hospital.Outcomes[1].Low)],
                Exact = ImmutableDictionary<CountKey, int[]>.Empty.Add(new CountKey(CountKind.Flow), [0]),
            });
        }

        return new StudyCounts(SmallestCell: 5, FiguresShowOutcomes: true, [.. groups]);
    }

    private static HospitalCounts ParseHospital(int place, string text)
    {
        var numbers = Array.ConvertAll(text.TrimEnd('*').Split('/'), int.Parse);
        int[] outcomes = [numbers[1] - numbers[0], numbers[0]];
        var isSmall = outcomes.Min() < 5;
        var site = new SiteId($"{(char)('a' + place)}");
        return new HospitalCounts(site, numbers[1], !isSmall, [.. outcomes.Select(n => new ShownCount(n, n))]) { IsSmall = isSmall };
    }
}
