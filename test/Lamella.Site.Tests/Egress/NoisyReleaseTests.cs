namespace Lamella.Site.Tests;

public sealed class NoisyReleaseTests : FolderTests
{
    private static readonly StudyProtocol Noisy = Study();

    private ReleaseRegister Register => new(new SiteFolder(Folder));

    [Fact]
    public void A_contract_is_answered_once_however_the_patients_and_the_folder_change()
    {
        Assert.Equal(1, Release(Noisy, Ask("first", 0..6), value: 1));
        Assert.Equal(1, Release(Noisy, Ask("first", 1..6), value: 2));
        Assert.Equal(1, Register.Find(Noisy, Ask("first", 0..20, "moved"))!.Sum[0]);
        Assert.Equal(3, Release(Noisy, Ask("second", 0..6), value: 3));
        Assert.Equal(4, Release(Noisy, Ask("first", 30..36), value: 4));
    }

    [Fact]
    public void Exact_sums_are_neither_an_obstacle_nor_repeated()
    {
        var exact = Study("inputs.bags.standardise=federated");
        Release(exact, Ask("first", 0..6), value: 1);
        Assert.Equal(2, Release(Noisy, Ask("first", 0..7), value: 2));
        Assert.Equal(1, Release(exact, Ask("first", 0..6), value: 3));
        var refusal = Assert.Throws<LamellaException>(() => Release(exact, Ask("second", 0..6, "other"), value: 4));
        Assert.Contains("'standardise: noisy' in inputs.bags", refusal.Remedy);
    }

    [Fact]
    public void Exact_clinical_sums_beside_noisy_ones_still_leave_only_once()
    {
        var mixed = Study("inputs.standardise=federated");
        Release(Noisy, Ask("first", 0..6), value: 1);
        Assert.Null(Register.Find(mixed, Ask("first", 0..6)));
        Assert.Equal(2, Release(mixed, Ask("first", 0..6), value: 2));
        Assert.Equal([2, .. Sums(Noisy, 1).Sum], Register.Find(mixed, Ask("first", 0..6))!.Sum.ToArray());
        Assert.ThrowsCode(ErrorCodes.SumsReleased, () => Release(mixed, Ask("first", 0..7), value: 3));
    }

    [Fact]
    public void A_hospital_that_sent_zeros_answers_when_it_has_grown()
    {
        Register.Release(Noisy, Ask("first", 0..2), Sums(Noisy, 1).WithoutFewerThan(10));
        Assert.NotNull(Register.Find(Noisy, Ask("first", 0..2)));
        Assert.Equal(2, Release(Noisy, Ask("first", 0..6), value: 2));
    }

    private static StudyProtocol Study(params string[] settings) => TrainingWays.Of("several", settings).ForModel("network");

    private static SummedPatients Ask(string contract, Range ids, string bags = "bags")
    {
        var map = new SiteMap { Tables = [new TableMap("table.csv", "id")], Bags = bags };
        return new SummedPatients(map, [.. Enumerable.Range(0, 40).Take(ids).Select(id => $"{id}")], Trained: 0) { Contract = contract };
    }

    private static ColumnSums Sums(StudyProtocol study, double value)
    {
        var columns = CovariateLayout.Summed(study);
        return new ColumnSums([.. columns.Select(_ => 6L)], [.. columns.Select(_ => value)], [.. columns.Select(_ => value)]);
    }

    private double Release(StudyProtocol study, SummedPatients asked, double value) =>
        Register.Release(study, asked, Sums(study, value)).Sum[0];
}
