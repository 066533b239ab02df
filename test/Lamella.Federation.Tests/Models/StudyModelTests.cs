namespace Lamella.Federation.Tests;

public sealed class StudyModelTests
{
    [Theory]
    [InlineData(0.600, 0.590, "regression")]
    [InlineData(0.600, 0.580, "network")]
    [InlineData(0.600, null, "regression")]
    [InlineData(null, 0.700, "network")]
    public void A_later_model_on_slides_must_earn_its_place(double? regression, double? network, string primary)
    {
        var one = SampleStudy.Of("s", [new SiteId("a")]);
        var model = new StudyModel { Name = "regression", Model = one.Model, Training = one.Training };
        var study = one with
        {
            Primary = StudyModels.ByValidation,
            Models = [model with { Name = "clinical", Reads = ModelInputs.Clinical }, model, model with { Name = "network" }],
        };

        Assert.Equal(primary, study.ChoosePrimary(name => name == "clinical" ? 0.1 : name == "network" ? network : regression));
    }

    [Fact]
    public void One_set_of_sums_scales_tiles_and_pooled_rows()
    {
        // Tiles 1, 3 and 5, 7: means 2 and 6, spreads 1 and 1, quartiles 1.5, 2, 2.5 and 5.5, 6, 6.5.
        var sums = new ColumnSums([2, 2, 2, 2, 2], [8, 2, 7, 8, 9], [40, 2, 32.5, 40, 48.5]);
        var tiles = new BagInput { Dimension = 1, Standardise = Standardisation.Reusable };

        Assert.Equal((4, Math.Sqrt(5)), (tiles.GetScale(sums).Mean[0], tiles.GetScale(sums).Deviation[0]));
        Assert.Equal([3.5, 4, 4.5, 1],
            (tiles with { Pool = [TileStatistic.Quartiles, TileStatistic.Spread] }).GetScale(sums).Mean.ToArray());
    }

    [Theory]
    [InlineData(null, 5, true)]
    [InlineData(10, 10, false)]
    [InlineData(10, 11, true)]
    public void Early_stopping_waits_for_a_slow_start(int? minRounds, int round, bool stops) =>
        Assert.Equal(stops, new EarlyStopping(StoppingData.SiteHoldout, 0.2, 2) { MinRounds = minRounds }.StopsAfter(round, bestRound: 2));

    [Theory]
    [InlineData(true, 0.9, 0.693, 0.692, 0.691, 0.691, 0.691, 0.691)]
    [InlineData(true, 0.9, 0.693, 0.5, 0.401, 0.4, 0.4, 0.45)]
    [InlineData(false, 9.0, 0.693, 0.5, 0.42, 0.41, 0.405, 0.4)]
    [InlineData(false, 0.9, 0.693, 0.5, 0.4, 0.4, 0.8, 0.6)]
    [InlineData(false, 0.693, 0.693, 0.693, 0.693)]
    public void A_regression_has_converged_when_its_loss_stays_at_its_lowest(bool hasConverged, params double[] losses) =>
        Assert.Equal(hasConverged, Convergence.IsReached(new LbfgsSpec { Name = "fit" },
            [.. losses.Select((loss, i) => new RoundOutcome(i + 1, RoundResult.Complete, "", "", [], loss, null))]));
}
