using Lamella.Storage;

namespace Lamella.Evidence.Tests;

/// <summary>What the signed pages say of masks, blur, noise and the measured risks.</summary>
public sealed class DossierSummaryTests : IDisposable
{
    private const string Condition = "if the coordinator has invented no hospital and replaced no key";

    private static readonly StudyProtocol Blurred = DossierExample.Protocol with
    {
        Sites = [.. DossierExample.Protocol.Sites.Select(site => site with { Role = SiteRole.Train })],
        Strategies = [new LbfgsSpec { Name = "lbfgs" }],
        SecureAggregation = new(),
    };

    private static readonly StudyProtocol Noised =
        Blurred with { Seeds = [1], SecureAggregation = new() { Blur = false }, Privacy = new() { Epsilon = 5 } };

    private static readonly DossierHistory History = new(2.5, ["first", "second"], 4, []);

    private readonly DossierExample example = new();

    public void Dispose() => example.Dispose();

    [Fact]
    public void Masks_hold_on_a_condition_until_all_partners_are_confirmed()
    {
        Assert.Contains(Condition, Opening(DossierExample.Draft with { Protocol = Blurred }));
        Assert.Contains(Condition, Opening(AtNorth(Blurred, History with { UnconfirmedSites = ["port"] })));
        Assert.DoesNotContain(Condition, example.Write(AtNorth(Blurred, History)).Text);
    }

    [Fact]
    public void A_blurred_study_has_its_figures_the_budget_and_earlier_studies_but_no_guarantee()
    {
        var opening = Opening(AtNorth(Blurred, History, new MembershipRisk(120, 98, 40)));
        Assert.All(
            ["only sums over at least 3 hospitals", "is no guarantee", "98 % of the training patients from the sums", "40 % from the final",
                "one attack found", "That is high", "10 of each patient; up to 2.5 is spent", "first, second. No guarantee",
                "Up to 4 in masked studies", "Art. 9(2)(j)", "no legal advice", "Data protection officer: name"],
            words => Assert.Contains(words, opening));
        Assert.DoesNotContain("individually", example.Write(AtNorth(Blurred, History)).Text);
    }

    [Theory]
    [InlineData(120, 12, "Guessing finds 10 %")]
    [InlineData(30, null, "30 training patients are too few")]
    public void A_low_or_missing_figure_has_no_remedy(int patients, int? percent, string words)
    {
        var opening = Opening(AtNorth(Blurred, History, new MembershipRisk(patients, percent, percent)));
        Assert.Contains(words, opening);
        Assert.DoesNotContain("That is high", opening);
    }

    [Fact]
    public void A_study_with_noise_has_its_guarantee_and_no_blur()
    {
        Assert.Contains(Disclosure.DescribeGuarantee(Noised), Opening(AtNorth(Noised, History)));
        var (document, _, text) = example.Write(AtNorth(Noised, History));
        Assert.DoesNotContain("blurred", text);
        Assert.Equal(("on", "on"), (StateOf(document, "Differential privacy"), StateOf(document, "Secure aggregation")));
    }

    [Fact]
    public void A_masked_network_is_warned_of_chosen_weights_and_its_loss_leaves_only_in_the_sum()
    {
        var network = Blurred with { Strategies = DossierExample.Protocol.Strategies };
        var (document, page, _) = example.Write(DossierExample.Draft with { Protocol = network });
        Assert.All(["no hospital would notice", "tell who took part", "only in the masked sum"],
            w => Assert.Contains(w, page.Root!.Value));
        Assert.Equal(("off", "hospital"), (StateOf(document, "Differential privacy"), StateOf(document, "Confirmed keys")));
    }

    [Fact]
    public void A_hospital_that_only_tests_reads_no_risk_of_training()
    {
        var subject = DossierExample.AtNorth with { Hospital = DossierExample.AtNorth.Hospital! with { Site = new SiteId("river") } };
        Assert.Contains("No model is trained on the hospital's patients.", Opening(subject));
        Assert.DoesNotContain("who took part", Opening(subject));
    }

    [Fact]
    public void Two_training_hospitals_read_that_masks_do_not_hide_them_and_an_external_one_that_it_sends_only_totals()
    {
        var study = TrainingWays.Of("drafted-two", "sites=[{id: north}, {id: south}, {id: river, role: external}]");
        var training = AtNorth(study, History);
        Assert.Contains("from the server, but not from the other training hospital", Opening(training));

        var (document, _, text) = example.Write(training with { Hospital = training.Hospital! with { Site = new SiteId("river") } });
        Assert.Equal(("off", "on"), (StateOf(document, "Secure aggregation"), StateOf(document, "Noise on totals")));
        Assert.Contains("It changes no model.", text);
        Assert.All(["Training starts", "model update", "gradients over all"], words => Assert.DoesNotContain(words, text));
    }

    [Theory]
    [InlineData("", "", true)]
    [InlineData(", {id: lake, role: external}", ", lake", false)]
    public void An_external_hospital_is_promised_masks_only_if_another_shares_its_totals(string other, string id, bool isAlone)
    {
        var study = TrainingWays.Of("drafted-two", $"sites=[{{id: north}}, {{id: south}}, {{id: river, role: external}}{other}]",
            $"split={{kind: cross-validation, folds: 5, testSet: true, outsideTestSet: [river{id}]}}");
        var training = AtNorth(study, History);
        var external = training with { Hospital = training.Hospital! with { Site = new SiteId("river") } };
        var text = example.Write(external).Text;

        Assert.All(["exact counts and masks", "masked sums", "masked, until"], words => Assert.Equal(!isAlone, text.Contains(words)));
        Assert.Equal(isAlone, Opening(external).Contains("All members can read the hospital's totals"));
        Assert.Contains("can read a patient's outcome", Opening(external));
        Assert.DoesNotContain("totals of the test set", text);
        Assert.Contains("totals of the test set", Opening(training));
    }

    private static DossierSubject AtNorth(StudyProtocol protocol, DossierHistory history, MembershipRisk? risk = null) =>
        DossierExample.AtNorth with
        {
            Protocol = protocol,
            Hospital = DossierExample.AtNorth.Hospital! with { History = history, Membership = risk },
        };

    private static string? StateOf(JsonElement document, string protection) => document.GetProperty("protections").EnumerateArray()
        .Single(p => p.GetProperty("name").GetString() == protection).GetProperty("state").GetString();

    private string Opening(DossierSubject subject) => example.Write(subject).Page.Descendants("main").Single().Elements().First().Value;
}
