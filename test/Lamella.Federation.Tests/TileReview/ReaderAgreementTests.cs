namespace Lamella.Federation.Tests;

public class ReaderAgreementTests
{
    [Fact]
    public void Tiles_that_only_repeat_those_of_their_patient_add_no_certainty()
    {
        var (one, other) = Answers([[20, 5], [10, 15]]);
        var once = ReaderAgreement.Of([one, other])!.Value;
        var twice = ReaderAgreement.Of([[.. one, .. one], [.. other, .. other]], [.. Enumerable.Range(0, 100).Select(i => i % 50)])!.Value;
        Assert.Equal(once.Interval.Low, twice.Interval.Low, 0.003);
    }

    [Fact]
    public void Two_readers_have_Cohens_kappa_with_the_published_variance()
    {
        // Both say yes 20 times and no 15 times: agreement .7, by chance .5.
        var (one, other) = Answers([[20, 5], [10, 15]]);
        var agreement = ReaderAgreement.Of([one, other])!.Value;
        Assert.Equal(0.4, agreement.Kappa, 12);
        Assert.Equal(0.15109229, agreement.Interval.Low, 7);
        Assert.Equal(0.64890771, agreement.Interval.High, 7);

        // Worked from the variance of Fleiss, Cohen and Everitt 1969 in its own form.
        (one, other) = Answers([[88, 14, 18], [10, 40, 10], [2, 6, 12]]);
        agreement = ReaderAgreement.Of([one, other])!.Value;
        Assert.Equal(0.49152542, agreement.Kappa, 7);
        Assert.Equal(0.39156370, agreement.Interval.Low, 7);
    }

    [Fact]
    public void Three_readers_have_the_mean_over_pairs_and_a_copy_adds_no_certainty()
    {
        var (one, other) = Answers([[20, 5], [10, 15]]);
        var pair = ReaderAgreement.Of([one, other])!.Value;
        var three = ReaderAgreement.Of([one, other, other])!.Value;
        Assert.Equal((0.4 + 0.4 + 1) / 3, three.Kappa, 12);
        Assert.Equal((pair.Kappa - pair.Interval.Low) * 2 / 3, three.Kappa - three.Interval.Low, 9);
    }

    [Fact]
    public void Only_items_that_both_have_answered_count()
    {
        var (one, other) = Answers([[20, 5], [10, 15]]);
        Assert.Equal(ReaderAgreement.Of([one, other]), ReaderAgreement.Of([[.. one, 1, null], [.. other, null, 0]]));
        Assert.Null(ReaderAgreement.Of([[1, null], [null, 1]]));
        Assert.Null(ReaderAgreement.Of([[1, 1], [1, 1]]));
        Assert.Null(ReaderAgreement.Of([one]));
        Assert.Null(ReaderAgreement.Of([]));
    }

    private static (List<int?> One, List<int?> Other) Answers(int[][] counts)
    {
        var both = counts.SelectMany((row, i) => row.SelectMany((n, j) => Enumerable.Repeat((One: (int?)i, Other: (int?)j), n))).ToList();
        return (both.ConvertAll(b => b.One), both.ConvertAll(b => b.Other));
    }
}
