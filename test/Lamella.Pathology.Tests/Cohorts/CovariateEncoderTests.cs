namespace Lamella.Pathology.Tests;

public sealed class CovariateEncoderTests : CohortTests
{
    [Fact]
    public void Missing_values_take_median_and_most_frequent_code_of_the_training_rows()
    {
        var cohort = CohortOf([(10, 1), (20, 1), (40, 0), (70, double.NaN), (double.NaN, 2)], [(1000, 2), (double.NaN, double.NaN)]);
        var encoder = CovariateEncoder.Fit(Protocol, cohort);
        var none = Standardiser.Identity(encoder.Numbers);

        Assert.Equal(["age", "grade=G1", "grade=G2", "grade=G3"], encoder.Columns);
        Assert.Equal([30f, 0, 0, 1], encoder.Encode(cohort.Train[4], none));
        Assert.Equal([70f, 0, 1, 0], encoder.Encode(cohort.Train[3], none));
        Assert.Equal([30f, 0, 1, 0], encoder.Encode(cohort.Test[1], none));
    }

    [Fact]
    public void Federated_sums_give_the_mean_and_deviation_of_all_rows()
    {
        var (a, b) = (CohortOf([(1, 0), (2, 0)], []), CohortOf([(3, 0), (6, 0)], []));
        var encoder = CovariateEncoder.Fit(Protocol, a);

        var standardiser = Standardiser.FromSums([encoder.KnownSums(a), encoder.KnownSums(b)]);

        // 1, 2, 3, 6: mean 3, population variance (4 + 1 + 0 + 9) / 4 = 3.5.
        Assert.Equal(3, standardiser.Mean[0], 12);
        Assert.Equal(Math.Sqrt(3.5), standardiser.Deviation[0], 12);
        Assert.Equal((float)(-2 / Math.Sqrt(3.5)), encoder.Encode(a.Train[0], standardiser)[0], 6);
    }

    [Fact]
    public void A_column_without_spread_is_centred_and_divided_by_one()
    {
        var cohort = CohortOf([(0.1, 0), (0.1, 0), (0.1, 0)], []);
        var encoder = CovariateEncoder.Fit(Protocol, cohort);

        var standardiser = encoder.Standardise(Standardisation.Site, cohort.Train, []);

        Assert.Equal(1, standardiser.Deviation[0]);
        Assert.Equal(0, encoder.Encode(cohort.Train[0], standardiser)[0], 6);
    }

    [Fact]
    public void A_variable_a_site_never_measured_adds_nothing_to_the_sums_and_enters_as_the_mean()
    {
        var (blind, other) = (CohortOf([(double.NaN, double.NaN)], []), CohortOf([(4, 0), (6, 0)], []));
        var encoder = CovariateEncoder.Fit(Protocol, blind);

        var standardiser = encoder.Standardise(Standardisation.Federated, [], [encoder.KnownSums(blind), encoder.KnownSums(other)]);

        Assert.Equal(5, standardiser.Mean[0]);
        Assert.Equal([0f, 0, 0, 0], encoder.Encode(blind.Train[0], standardiser));
    }

    [Fact]
    public void Sums_are_of_known_values_and_the_same_for_every_seed()
    {
        Write("patients.csv", "id,age,grade,relapse\n"
            + string.Concat(Enumerable.Range(0, 12).Select(i => $"{i:D2},{(i == 3 ? "" : 30 + i)},G1,{(i % 2 == 0 ? "no" : "yes")}\n")));
        var sums = Enumerable.Range(1, 5).Select(seed => Read((ulong)seed))
            .Select(c => CovariateEncoder.Fit(Protocol, c).KnownSums(c)).ToList();

        Assert.All(sums, s => Assert.Equal((11, (30 * 12) + 66 - 33), (s.Count[0], s.Sum[0])));
    }

    [Fact]
    public void Sums_do_not_tell_that_somebody_withdrew()
    {
        Write("patients.csv", "id,age,grade,relapse\n"
            + string.Concat(Enumerable.Range(0, 12).Select(i => $"{i:D2},{30 + i},G1,{(i % 2 == 0 ? "no" : "yes")}\n")));
        Map = Map with { Without = ["11", "10"] };
        var cohort = Read();
        var sums = CovariateEncoder.Fit(Protocol, cohort).KnownSums(cohort);

        // Two of the others stand in: whole years stay whole, and nobody older than 39 is left.
        Assert.Equal(12, sums.Count[0]);
        Assert.Equal(Math.Round(sums.Sum[0]), sums.Sum[0]);
        Assert.InRange(sums.Sum[0], (30 * 10) + 45 + (2 * 30), (30 * 10) + 45 + (2 * 39));
    }

    [Fact]
    public void A_declared_scale_asks_no_patient()
    {
        var protocol = Protocol
            with
        { Dictionary = Protocol.Dictionary.SetItem(0, Protocol.Dictionary[0] with { Typical = 60, Spread = 12 }) };
        var cohort = CohortOf([(72, 0), (48, 0)], []);
        var encoder = CovariateEncoder.Fit(protocol, cohort);

        Assert.Equal([1f, 1, 0, 0], encoder.Encode(cohort.Train[0], encoder.Standardise(Standardisation.Declared, [], [])));
    }

    [Fact]
    public void An_external_site_imputes_from_all_its_patients()
    {
        var cohort = CohortOf([], [(10, 0), (30, 0), (double.NaN, 1)]);
        var encoder = CovariateEncoder.Fit(Protocol, cohort);

        Assert.Equal(20f, encoder.Encode(cohort.Test[2], Standardiser.Identity(1))[0]);
    }

    private static Cohort CohortOf((double Age, double Grade)[] train, (double Age, double Grade)[] test) =>
        new(Site, [.. train.Select(Patient)], [.. test.Select(Patient)], [])
        {
            Drawn = [.. train.Select((_, i) => $"p{i}")],
            DrawnTests = [.. test.Select((_, i) => $"t{i}")],
            Summed = [.. train.Select(Patient)],
        };

    private static CohortPatient Patient((double Age, double Grade) values, int index) => new($"p{index}", [values.Age, values.Grade], 0);
}
