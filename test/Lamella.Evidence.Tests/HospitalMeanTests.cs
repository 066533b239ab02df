namespace Lamella.Evidence.Tests;

public sealed class HospitalMeanTests
{
    [Fact]
    public void A_hospital_keeps_its_weight_if_one_of_its_folds_has_no_value()
    {
        // Alder has an AUC of 1 in both folds. Birch has 0 in one, and no positive patient in the other.
        var table = new PredictionTable(ArmNames.Federated, null, 1,
        [
            Row("alder", fold: 0, outcome: 1, 0.9f), Row("alder", fold: 0, outcome: 0, 0.1f),
            Row("alder", fold: 1, outcome: 1, 0.8f), Row("alder", fold: 1, outcome: 0, 0.2f),
            Row("birch", fold: 0, outcome: 1, 0.3f), Row("birch", fold: 0, outcome: 0, 0.7f),
            Row("birch", fold: 1, outcome: 0, 0.5f),
        ]);

        var patients = PredictionTable.Score(table.TestRowsBySite([new SiteId("alder"), new SiteId("birch")]));

        Assert.Equal(0.5, MetricSet.For(new BinaryTask("y", "yes")).Primary.Compute(patients));
    }

    private static PredictionRow Row(string site, int fold, float outcome, float score) =>
        new($"P{score}", new SiteId(site), PredictionTable.Test, outcome, Time: null, [score]) { Group = fold };
}
