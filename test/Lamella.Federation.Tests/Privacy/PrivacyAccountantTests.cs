namespace Lamella.Federation.Tests;

public sealed class PrivacyAccountantTests
{
    [Fact]
    public void It_meets_the_reference_where_nothing_is_sampled()
    {
        var rows = File.ReadLines(SharedData.Require("privacy", "dp-reference.jsonl"))
            .Select(line => JsonSerializer.Deserialize<Dictionary<string, double>>(line)!).Where(row => row["q"] == 1).ToList();

        Assert.Equal(3, rows.Count);
        Assert.All(rows, row =>
            Assert.Equal(row["exact"], PrivacyAccountant.GetEpsilon(row["steps"] / Math.Pow(row["sigma"], 2), row["delta"]), 1e-5));
    }

    [Theory]
    [InlineData(5, 3, 0.44)]
    [InlineData(2, 15, 0.22)]
    [InlineData(1, 55, 0.16)]
    [InlineData(10, 1, 0.76)]
    public void An_epsilon_says_how_many_studies_fit_a_budget_of_ten_and_how_many_members_are_found(double epsilon, int studies,
        double found)
    {
        var cost = new PrivacySpec { Epsilon = epsilon }.GetCost();

        Assert.Equal(studies, (int)(PrivacyAccountant.GetCost(10, PrivacySpec.Delta) / cost));
        Assert.Equal(found, PrivacyAccountant.GetMembersFound(cost), 0.005);
        Assert.Equal(epsilon, PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta), 1e-9);
    }

    [Theory]
    [InlineData(3, 2)]
    [InlineData(4, 2)]
    [InlineData(7, 4)]
    public void Half_of_the_hospitals_add_all_the_noise_of_all_models(int sites, int honest)
    {
        var privacy = new PrivacySpec { Epsilon = 5, SharedBy = 3 };
        var study = SampleStudy.Of("private", [.. Enumerable.Range(0, sites).Select(i => new SiteId($"s{i}"))]) with { Privacy = privacy };
        var noise = ((PrivateGradient)study.Plan.Methods[0]).GetNoise(sites);

        var ofSteps = 3 * PrivacySpec.Steps / (honest * Math.Pow(noise / PrivacySpec.Clip, 2));
        var spent = ofSteps + (TrainingPlan.CountShare * privacy.GetCost());

        Assert.Equal(5, PrivacyAccountant.GetEpsilon(spent, PrivacySpec.Delta), 1e-9);
    }
}
