namespace Lamella.Federation.Tests;

public sealed class PlaceholderTests
{
    [Theory]
    [InlineData("tumour size", new[] { 99.0, 99, 99 }, new[] { 99.0 })]
    [InlineData("tumour size", new[] { 99.0 }, new double[0])]
    [InlineData("tumour size", new[] { -1.0, 0 }, new[] { -1.0, 0 })]
    [InlineData("tumour size", new[] { -1.0, -2 }, new double[0])]
    [InlineData("Tumorgr\u00f6\u00dfe", new[] { 0.0 }, new[] { 0.0 })]
    [InlineData("tumour size", new[] { 0.0, 1, 2, 3 }, new double[0])]
    [InlineData("tumour size", new[] { 0.0, 0, 0, 0, 1, 2, 3 }, new[] { 0.0 })]
    [InlineData("weight change", new[] { -1.0, 0 }, new double[0])]
    public void A_name_rules_out_some_values(string name, double[] odd, double[] expected)
    {
        var usual = Enumerable.Range(5, 56).Select(size => (double)size);

        Assert.Equal(expected, Placeholders.Find(name, usual.Concat(odd)));
    }

    [Fact]
    public void An_age_of_0_is_unknown_among_adults_despite_one_slip_and_true_among_children()
    {
        Assert.Equal([0], Placeholders.Find("age", [0, 0, 5, .. Enumerable.Range(35, 45).Select(age => (double)age)]));
        Assert.Empty(Placeholders.Find("age", Enumerable.Range(0, 40).Select(i => (double)(i % 17))));
    }

    [Fact]
    public void A_zero_date_is_missing_and_an_exponent_may_have_a_unit()
    {
        Assert.True(MissingValue.IsUsualMark("0000-00-00", []));
        Assert.Equal("41.6", UnitCell.Convert("4.16E+00 cm", "mm"));
    }
}
