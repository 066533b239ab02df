using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

public sealed class HospitalCheckTests : DraftTests
{
    [Theory]
    [InlineData("smallestCell", "reporting.minimumCell=2")]
    [InlineData("updates.minBatch", "models.network.training.batch=4")]
    [InlineData("updates.maxWidth", "models.network.model={head: deepmil}", "models.network.fusion=early", "analyses.adjustFor=~")]
    [InlineData("send 60 gradients", "training.rounds=30", "secureAggregation.perturbation=off")]
    [InlineData("sites.h1.role=external", "split.testShare=0.72", "secureAggregation.perturbation=off")]
    [Trait("Tier", "long")]
    public void What_the_starting_policy_forbids_fails_the_check_and_the_remedy_passes(string reason, params string[] settings)
    {
        var study = Draft(WithSlides(4, 100, 70)).WithSingleSplit();

        var refused = study.Check(["--set", .. settings]);

        Assert.Equal(1, refused.Exit);
        Assert.Contains(reason, refused.Output);
        AssertPasses(study.Check(["--set", .. settings, .. Regex.Matches(refused.Output, @"\S+=\S+").Select(m => m.Value)]));
    }

    [Theory]
    [InlineData("deployed", 1, true)]
    [InlineData("~", 0, true)]
    [InlineData("simulated", 0, false)]
    [Trait("Tier", "long")]
    public void What_only_a_simulation_can_do_fails_only_a_study_for_hospitals(string runs, int exit, bool isNamed)
    {
        var check = Draft(WithSlides(4, 60)).Check("--set", "inputs.bags.standardise=federated", $"runs={runs}");

        Assert.Equal((exit, isNamed), (check.Exit, check.Output.Contains("only simulated studies can do")));
    }

    [Fact]
    public void The_starting_policy_can_be_named_and_is_then_binding()
    {
        var check = Draft(WithSlides(4, 60)).Check("--policy", "starting", "--set", "reporting.minimumCell=2", "runs=simulated");
        Assert.Equal(1, check.Exit);
        Assert.Contains("REFUSED: hospitals under the starting policy", check.Output);
    }

    [Theory]
    [InlineData(30, 3, "The hospitals' own figures of the training patients will be withheld")]
    [InlineData(2, 2, "Warning: The totals of the training patients will be withheld")]
    public void The_check_predicts_what_a_small_hospital_withholds(int second, int third, string words)
    {
        var study = Draft(new RandomConsortium(4) { Sizes = [40, second, third], HasOddHospitals = false });

        var check = study.Check("--set", "sites.h1.role=train", "sites.h2.role=train");

        Assert.Contains(words, check.Output);
    }

    [Fact]
    public void A_hospitals_own_policy_counts_what_all_models_send()
    {
        var study = Draft(WithSlides(4, 60));
        var all = ProtocolReader.ReadOrThrow(study.File).EachModel().Sum(RunLength.BytesOfSite);

        Assert.Equal((0, 1), (Check(all), Check(all - 1)));

        int Check(long bytes)
        {
            File.WriteAllText(PathOf("policy.yaml"),
                OpenPolicy.Agreed.Replace("studyBytes: 10000000000", $"studyBytes: {bytes}"));
            return study.Check("--policy", PathOf("policy.yaml")).Exit;
        }
    }
}
