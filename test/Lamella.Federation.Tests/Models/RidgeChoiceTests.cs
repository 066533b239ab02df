namespace Lamella.Federation.Tests;

public sealed class RidgeChoiceTests
{
    [Theory]
    [InlineData(3, 9)]
    [InlineData(4, 18)]
    [InlineData(5, 30)]
    [InlineData(10, 60)]
    public void A_fold_has_no_part_in_its_own_model_or_penalties(int folds, int fits)
    {
        var choice = new RidgeChoice(folds);

        Assert.Equal(fits, choice.FitCount);
        foreach (var fold in Enumerable.Range(0, folds))
        {
            var parts = choice.ListParts(fold, (fit, place) =>
            {
                Assert.Equal(fold, LeftOut(fit)[1 - place]);
                Assert.NotEqual(fold, LeftOut(fit)[place]);
                return fit;
            });

            Assert.All(parts, part => Assert.Contains(fold, LeftOut(part.Fit)));
            Assert.Equal(1, parts.Sum(part => part.Weight), 1e-12);
        }

        int[] LeftOut(int fit) => [choice.GetLeftOut(fit).First, choice.GetLeftOut(fit).Second];
    }

    [Fact]
    public void Equally_good_penalties_share_the_model_and_a_far_worse_one_has_no_weight()
    {
        var parts = new RidgeChoice(5).ListParts(fold: 2, (fit, _) => fit < 10 ? 1e6 : 7);

        Assert.All(parts, part => Assert.Equal(part.Fit < 10 ? 0 : 0.125, part.Weight, 1e-12));
    }
}
