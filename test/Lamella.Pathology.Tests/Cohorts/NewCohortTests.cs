namespace Lamella.Pathology.Tests;

/// <summary>How the patients of a prediction are read.</summary>
public sealed class NewCohortTests : CohortTests
{
    [Fact]
    public void A_rare_unknown_word_costs_only_its_patients_their_value()
    {
        var cohort = ReadNew(criterion: null, "40,G1", "50,G4", "60,G2");

        Assert.Equal(["p1"], cohort.Test.Where(patient => patient.Unlisted.Contains("grade")).Select(patient => patient.Id));
    }

    [Theory]
    [InlineData("G4", 5)]
    [InlineData("4", 1)]
    public void A_frequent_or_numeric_unknown_code_is_an_error(string code, int count) =>
        Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => ReadNew(criterion: null, [.. Enumerable.Repeat($"50,{code}", count)]), $"'{code}'");

    [Fact]
    public void A_criterion_excludes_those_who_fail_it_or_lack_its_value()
    {
        var cohort = ReadNew(new Criterion("age") { Min = 18 }, "40,G1", "17,G4", ",G2");

        Assert.Equal(["p0"], cohort.Test.Select(patient => patient.Id));
        Assert.Equal([("p1", ExclusionKind.Criterion), ("p2", ExclusionKind.Criterion)], cohort.LeftOut.Select(p => (p.Key, p.Value.Kind)));
    }

    [Fact]
    public void A_criterion_about_which_the_table_says_nothing_is_named_and_excludes_nobody()
    {
        var cohort = ReadNew(new Criterion("age") { Min = 18 }, ",G1", ",G2");

        Assert.Equal(2, cohort.Test.Length);
        Assert.Contains(cohort.Notes, note => note.StartsWith("Not checked: the study included only age"));
    }

    private Cohort ReadNew(Criterion? criterion, params string[] rows)
    {
        Write("patients.csv", $"id,age,grade\n{string.Concat(rows.Select((cells, row) => $"p{row},{cells}\n"))}");
        var protocol = Protocol with { Include = criterion is null ? null : [criterion] };
        return NewCohortReader.Read(protocol, site: default, MapReader.WithFullPaths(Map, Folder));
    }
}
