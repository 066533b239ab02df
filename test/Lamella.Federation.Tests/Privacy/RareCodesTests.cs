namespace Lamella.Federation.Tests;

public sealed class RareCodesTests
{
    private static readonly StudyProtocol Study = SampleStudy.Of("codes", MaskedFiles.Sites(3)) with
    {
        Dictionary =
        [
            Code("grade", "1", "2", "3"), Code("node", "no", "yes"), Code("stage", "early", "late"),
            new() { Name = "dose", Type = VariableType.Number, Typical = 50, Spread = 10, KnownAt = KnownAt.Diagnosis },
        ],
        Inputs = new InputSpec { Clinical = ["grade", "node", "stage", "dose"] },
        Reporting = new ReportingSpec { MinimumCell = 5 },
    };

    [Fact]
    public void A_code_that_is_rare_at_every_hospital_stays_if_the_federation_has_enough() =>
        Assert.Empty(Dropped((_, i) => [i < 6 ? 2 : i % 2, i / 2 % 2, i / 4 % 2, i]));

    [Fact]
    public void A_rare_code_goes_with_another_so_that_the_rest_does_not_reveal_it() =>
        Assert.Equal(["grade=2", "grade=3"], Dropped((_, i) => [i < 1 ? 2 : i % 2, i / 2 % 2, i / 4 % 2, i]));

    [Fact]
    public void A_code_of_one_hospital_is_lost_however_many_have_it() =>
        Assert.Equal(["node=no", "node=yes"], Dropped((site, i) => [i % 3, site == 0 ? i / 3 % 2 : 0, i / 6 % 2, i]));

    [Theory]
    [InlineData(29, "node=no node=yes")]
    [InlineData(30, "")]
    public void A_code_of_one_hospital_stays_where_the_protocol_calls_it_common(int patients, string dropped) => Assert.Equal(dropped,
        string.Join(' ', Dropped((site, i) => [i % 3, site == 0 && i < patients ? 1 : 0, i / 6 % 2, i], new() { CommonCode = 30 })));

    [Fact]
    public void A_small_group_cannot_be_called_common()
    {
        var study = Study with { Dictionary = Study.Dictionary.Add(SampleStudy.Outcome), SecureAggregation = new() { CommonCode = 29 } };

        Assert.Contains("secureAggregation.commonCode", MaskRequirements.FindConflicts(study).Select(conflict => conflict.Key));
    }

    [Fact]
    public void Of_two_columns_that_differ_in_few_patients_the_later_goes() =>
        Assert.Equal(["stage=early", "stage=late"], Dropped((_, i) => [i % 3, i / 3 % 2, i == 0 ? 1 : i / 3 % 2, i]));

    [Fact]
    public void A_number_that_all_but_few_share_goes() =>
        Assert.Equal(["dose"], Dropped((site, i) => [i % 3, i / 3 % 2, i / 6 % 2, i < 2 ? 80 : 50 + site]));

    [Fact]
    public void The_first_table_has_shares_means_and_gaps_and_withholds_two_groups_for_a_small_one()
    {
        // Half of the doses are 60, and half 68.
        var dose = Study.Dictionary.Single(variable => variable.Name == "dose");
        var scaled = new[] { 60, 68 }.Select(value => (value - dose.Typical!.Value) / dose.Spread!.Value).ToList();
        double[] sums = [200, 140, 57, 3, 80, 80, 150, 50, 200, 100 * scaled.Sum(), 100 * scaled.Sum(value => value * value), 160, 40];

        var described = new FirstTable(Study).Describe(sums);

        Assert.Equal(
        [
            new("grade: 1", 70), new("grade: 2"), new("grade: 3"), new("node: no", 40), new("node: yes", 40), new("node, missing", 20),
            new("stage: early", 75), new("stage: late", 25), new("dose", null, 64, 4), new("y: others", 80),
                new TableRowSummary("y: yes", 20),
        ], described.AsEnumerable());
    }

    [Fact]
    public void A_code_that_is_merged_takes_no_other_with_it() =>
        Assert.Equal(["grade=1"], Dropped((_, i) => [i < 1 ? 0 : 1 + (i % 2), i / 2 % 2, i / 4 % 2, i], new() { MergeRareCodes = true }));

    /// <summary>Sites of later releases must give the same answers.</summary>
    [Theory]
    [InlineData("I,II,III,IV", "I", "II")]
    [InlineData("Stage IIB,Stage IIIA,Stage IIIC,Stage IV", "Stage IIIA", "Stage IIIC")]
    [InlineData("pT1,pT2,pT4,pTis", "pTis", "pT1")]
    [InlineData("high,low,medium", "high", "medium")]
    [InlineData("mild,moderate,none,severe", "none", "mild")]
    [InlineData("40-59,60+,<40", "<40", "40-59")]
    [InlineData("10,6,7,9", "10", "9")]
    [InlineData("G1,G2,G3", "G2", "G1")]
    [InlineData("3+4,4+3,4+4,4+5", "4+5", "4+4")]
    [InlineData("IA1,IA2,IA3,IB", "IA3", "IA2")]
    [InlineData("T1,T2,Ta", "Ta", "T1")]
    [InlineData("Grad 1,Grad 2,Grad 3", "Grad 1", "Grad 2")]
    [InlineData("2.5-5 cm,<2.5 cm,>5 cm", "<2.5 cm", "2.5-5 cm")]
    [InlineData("adeno,large,small,squamous", "large", null)]
    [InlineData("G1,G2,G3,GX", "GX", null)]
    [InlineData("ductal,lobular,mucinous", "mucinous", null)]
    public void A_rare_step_joins_the_nearest_and_any_other_code_is_unknown(string codes, string rare, string? neighbour)
    {
        var expected = neighbour is null ? $"v={rare} counted as unknown" : $"v={rare} was merged with v={neighbour}";
        Assert.Equal([expected], Merge(codes, rare).Describe());
    }

    [Fact]
    public void No_column_or_difference_of_columns_singles_out_a_merged_code()
    {
        var merged = Merge("1,2,3,other", "1", "other");

        Assert.Equal([0.5f, 0.5f, 0, 0], merged.Recode([1, 0, 0, 0]));
        Assert.Equal([0.5f, 0.5f, 0, 0], merged.Recode([0, 1, 0, 0]));
        Assert.Equal([0, 0, 1, 0], merged.Recode([0, 0, 1, 0]));
        Assert.Equal([0.25f, 0.25f, 0.5f, 0], merged.Recode([0, 0, 0, 1]));
    }

    private static MergedCodes Merge(string codes, params string[] rare)
    {
        var study = Study with
        {
            Dictionary = [Code("v", codes.Split(','))],
            Inputs = new InputSpec { Clinical = ["v"] },
            SecureAggregation = new() { MergeRareCodes = true },
        };
        return new MergedCodes(study, [.. rare.Select(code => $"v={code}")]);
    }

    private static Variable Code(string name, params string[] codes) =>
        new() { Name = name, Type = VariableType.Code, Codes = [.. codes], KnownAt = KnownAt.Diagnosis };

    /// <param name="values">The three codes and the number of a hospital's patient.</param>
    private static string[] Dropped(Func<int, int, int[]> values, SecureAggregationSpec? masks = null)
    {
        var codes = new RareCodes(Study with { SecureAggregation = masks });
        double[] Encode(int[] v) => [.. Study.Dictionary.SelectMany((d, i) =>
            d.Type == VariableType.Number ? [v[i]] : d.Codes.Select((_, code) => v[i] == code ? 1.0 : 0))];
        var counts = Enumerable.Range(0, 3).Select(site =>
            codes.Count([.. Enumerable.Range(0, 48).Select(i => Encode(values(site, i)))], [.. Enumerable.Repeat(1.0, 48)]));
        return [.. codes.Choose(counts.Aggregate((sum, next) => [.. sum.Zip(next, (a, b) => a + b)]))];
    }
}
