namespace Lamella.Federation.Tests;

public class CellTests
{
    [Theory]
    [InlineData("1.234,5", 1234.5)]
    [InlineData("1,234.5", 1234.5)]
    [InlineData("1.234.567", 1234567)]
    [InlineData("12\u202F345,6", 12345.6)]
    [InlineData("1'234", 1234)]
    [InlineData("0,125", 0.125)]
    [InlineData("20,5 %", 20.5)]
    [InlineData("\u2264 5", 5)]
    [InlineData("\u22123", -3)]
    [InlineData("\uFF14\uFF12", 42)]
    [InlineData("1,5E-3", 0.0015)]
    [InlineData("1.026", double.NaN)]
    [InlineData("1,2,3", double.NaN)]
    [InlineData("10 20", double.NaN)]
    [InlineData("1.5.2020", double.NaN)]
    [InlineData("Infinity", double.NaN)]
    public void A_number_that_can_mean_only_one_thing_needs_no_mark(string cell, double value) =>
        Assert.Equal(value, NumberCell.Parse(cell, null));

    [Theory]
    [InlineData("1.026 3,5", "", ',')]
    [InlineData("1,026 3.5", "7,5", '.')]
    [InlineData("1.026 240 880", "7.5", ',')]
    [InlineData("125.125 240 880", "7.5", '.')]
    [InlineData("1.026 7", "7,5 3,25", ',')]
    [InlineData("1.026 1.013", "", '.')]
    [InlineData("1,026 7", "", null)]
    [InlineData("1,026 3.5 4,5", "", null)]
    public void The_mark_follows_from_the_column_and_then_from_the_table(string column, string other, char? mark) =>
        Assert.Equal(mark, NumberCell.FindMark(column.Split(' '), [other.Split(' ')], assumed: null));

    [Theory]
    [InlineData("2021-03-04 00:00:00", "")]
    [InlineData("04.03.2021", "")]
    [InlineData("4-Mar-21", "")]
    [InlineData("44259", "")]
    [InlineData("04/03/2021", DateCell.DayFirst)]
    [InlineData("3/4/21", DateCell.MonthFirst)]
    public void A_date_is_the_same_day_however_it_is_written(string cell, string order) =>
        Assert.Equal(new DateOnly(2021, 3, 4).DayNumber, DateCell.Parse(cell, order));

    [Theory]
    [InlineData("+ ++", false)]
    [InlineData("1+ 2+ NA", false)]
    [InlineData("x", false)]
    [InlineData("12 14.5", true)]
    [InlineData("left right", true)]
    public void A_dash_is_missing_unless_it_is_a_score(string others, bool isMissing) =>
        Assert.Equal(isMissing, MissingValue.IsUsualMark("-", ["-", .. others.Split(' ')]));

    [Theory]
    [InlineData(999, 25, 90, true)]
    [InlineData(99, 25, 90, false)]
    [InlineData(999, 200, 990, false)]
    [InlineData(-99, 0, 4000, true)]
    [InlineData(850, 25, 90, false)]
    public void Only_a_usual_number_far_from_the_others_is_missing(double value, double min, double max, bool isMissing) =>
        Assert.Equal(isMissing, MissingValue.IsUsualNumber(value, min, max));
}
