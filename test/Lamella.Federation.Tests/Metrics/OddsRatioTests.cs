namespace Lamella.Federation.Tests;

public class OddsRatioTests
{
    /// <summary>Admissions to Berkeley in 1973 by sex and department, Bickel et al. 1975.</summary>
    private static readonly TwoByTwo[] Berkeley =
        [new(512, 313, 89, 19), new(353, 207, 17, 8), new(120, 205, 202, 391), new(138, 279, 131, 244), new(53, 138, 94, 299),
            new(22, 351, 24, 317)];

    [Fact]
    public void The_common_ratio_is_that_of_R_for_Berkeley()
    {
        var ratio = OddsRatio.Of(Berkeley)!.Value;
        Assert.Equal(0.9046968, ratio.Value, 7);
        Assert.Equal(0.7719074, ratio.Interval.Low, 7);
        Assert.Equal(1.0603298, ratio.Interval.High, 7);
    }

    [Fact]
    public void One_table_has_the_usual_ratio_and_Woolfs_interval()
    {
        var ratio = OddsRatio.Of(Berkeley[0])!.Value;
        var error = Math.Sqrt((1 / 512.0) + (1 / 313.0) + (1 / 89.0) + (1 / 19.0));
        Assert.Equal(512 * 19 / (313.0 * 89), ratio.Value, 12);
        Assert.Equal(1.96 * error, Math.Log(ratio.Interval.High / ratio.Value), 4);
        Assert.Equal(1.96 * error, Math.Log(ratio.Value / ratio.Interval.Low), 4);
    }

    [Fact]
    public void A_zero_adds_half_a_member_to_each_cell_only_if_no_table_makes_up_for_it()
    {
        Assert.Equal(10.5 * 10.5 / (0.5 * 0.5), OddsRatio.Of(new TwoByTwo(10, 0, 0, 10))!.Value.Value, 9);
        Assert.Equal(5.5 * 7.5 / (0.5 * 3.5), OddsRatio.Of(new TwoByTwo(5, 0, 3, 7))!.Value.Value, 9);

        // Worked by hand: (5 * 7 / 15 + 4 * 4 / 10) / (0 + 1 * 1 / 10).
        Assert.Equal(((35 / 15.0) + 1.6) / 0.1, OddsRatio.Of(new TwoByTwo(5, 0, 3, 7), new TwoByTwo(4, 1, 1, 4))!.Value.Value, 9);
    }

    [Fact]
    public void A_table_without_a_group_or_without_the_property_says_nothing()
    {
        Assert.Null(OddsRatio.Of(new TwoByTwo(0, 0, 3, 4), new TwoByTwo(0, 5, 0, 5)));
        Assert.Equal(OddsRatio.Of(Berkeley), OddsRatio.Of([.. Berkeley, new TwoByTwo(0, 9, 0, 9)]));
    }
}
