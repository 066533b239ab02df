using static Lamella.Federation.Tests.ToldFederation;

namespace Lamella.Federation.Tests;

/// <summary>Checks when sites are asked for scores, and which ones are accepted.</summary>
public sealed class ScoreTests
{
    private static readonly string OwnModel = new('9', 64);

    private static readonly ImmutableArray<ScoredMetric> Metrics =
        [.. MetricSet.For(new BinaryTask("y", "yes")).Metrics.Select(m => new ScoredMetric(m.Name, 0.75, 0.5, 0.875))];

    [Fact]
    public void A_site_without_test_patients_withholds_its_figures_whatever_the_smallest_cell()
    {
        var score = new SiteScore(ArmNames.Federated, new string('a', 64), 0, "", [new("auc", null, null, null)]).ToReleasable(1);
        Assert.Equal(("no test patients", 0, true), (score.Withheld, score.Patients, score.Metrics.IsEmpty));
    }

    [Fact]
    public void A_site_that_trained_is_asked_for_both_models_and_one_that_tests_for_the_joint_one()
    {
        var told = Ended();
        Assert.Equal([ArmNames.Federated, ArmNames.OwnModels], Assert.Single(Asked(told, A)).Arms);
        Assert.Empty(Asked(told, Tester));

        told.Tell(told.Approval(Tester));
        var order = Assert.Single(Asked(told, Tester));
        Assert.Equal([ArmNames.Federated], order.Arms);
        Assert.Equal((told.Run, Other), (order.Run, order.ModelSha256));
    }

    [Fact]
    public void A_site_that_only_tests_need_allow_nothing_but_test_metrics()
    {
        var told = Ended();
        told.Tell(told.Approval(Tester) with { Metrics = [SiteMetrics.TestMetrics] });
        told.Tell(Joint(told, Tester));
        Assert.Empty(Asked(told, Tester));
    }

    [Fact]
    public void What_was_said_stays_with_the_run_and_is_not_asked_again()
    {
        var told = Ended();
        told.Tell(Joint(told, A));
        Assert.Equal([ArmNames.OwnModels], Assert.Single(Asked(told, A)).Arms);
        told.Tell(Own(told, A));
        Assert.Empty(Asked(told, A));
        Assert.Equal(OwnModel, told.Stand.ScoreOf(A, ArmNames.OwnModels)!.Model);
        told.Refuses(Joint(told, A));
        told.Refuses(Own(told, A));
    }

    [Fact]
    public void Nothing_is_said_before_the_run_is_over_or_of_another_model()
    {
        var told = new ToldFederation();
        told.Begin(A, B, C, D);
        told.Open();
        told.Refuses(Joint(told, A));
        Assert.Empty(Asked(told, A));
        Finish(told);
        told.Refuses(Joint(told, A) with { Model = Model });
        told.Refuses(Joint(told, A) with { Run = told.Run with { Seed = 99 } });
    }

    [Fact]
    public void Nothing_is_said_without_an_approval_that_allows_it()
    {
        var told = Ended();
        told.Refuses(Joint(told, Tester));
        told.Tell(told.Approval(A) with { Metrics = [SiteMetrics.TrainingLoss] });
        told.Refuses(Joint(told, A));
        Assert.Empty(Asked(told, A));
        told.Tell(told.Approval(B) with { Expires = 1000 });
        told.Refuses(Joint(told, B));
        told.Tell(new ApprovalRevoked(C, told.Next(C), Head.Empty, told.Study, "Dr Test", "no"));
        told.Refuses(Joint(told, C));
        Assert.Empty(Asked(told, C));
        told.Tell(new StudyCancelled(told.Study, "test", "enough"));
        told.Tell(told.Approval(C));
        told.Refuses(Joint(told, C));
    }

    [Fact]
    public void A_site_that_only_tests_has_no_model_of_its_own()
    {
        var told = Ended();
        told.Tell(told.Approval(Tester));
        told.Refuses(Own(told, Tester));
    }

    [Fact]
    public void What_only_retired_studies_asked_for_is_not_said()
    {
        var told = Ended();
        var difference = new SiteDifference([0.1], PatientVariance: 0.01, IsSmall: false);
        told.Refuses(Joint(told, A) with { Difference = difference });
        told.Refuses(Joint(told, A) with { OverClinical = difference });
        told.Refuses(Joint(told, A) with { Calibration = new SiteCalibration(20, null, [new(0, 20, 20)]) });
        told.Refuses(Joint(told, A) with { Tally = [] });
        told.Tell(Joint(told, A));
    }

    [Fact]
    public void Metrics_are_those_of_the_task_in_their_order_and_possible()
    {
        var told = Ended();
        told.Refuses(Joint(told, A) with { Metrics = [.. Metrics.Reverse()] });
        told.Refuses(Joint(told, A) with { Metrics = Metrics[..3] });
        told.Refuses(Joint(told, A) with { Metrics = Metrics.SetItem(0, new ScoredMetric("auc", 3.5, null, null)) });
        told.Refuses(Joint(told, A) with { Metrics = Metrics.SetItem(5, new ScoredMetric("brier", -1, null, null)) });
        told.Tell(Joint(told, A) with { Metrics = Metrics.SetItem(0, new ScoredMetric("auc", null, null, null)) });
    }

    [Fact]
    public void A_count_below_the_smallest_cell_is_never_told()
    {
        var told = Ended(new ReportingSpec { MinimumCell = 10 });
        told.Refuses(Joint(told, A) with { Patients = 9 });
        told.Refuses(Withheld(told, 9));
        told.Refuses(Joint(told, A) with { Patients = 0 });
        told.Refuses(Joint(told, A) with { Withheld = "fewer than 10 patients of a class" });
        told.Refuses(Joint(told, A) with { Patients = 2_000_000_000 });
        told.Tell(Withheld(told, 0));
        Assert.Equal(0, new SiteScore("federated", OwnModel, 9, "few", Metrics).ToReleasable(10).Patients);
        Assert.Empty(new SiteScore("federated", OwnModel, 30, "few", Metrics).ToReleasable(10).Metrics);
    }

    /// <summary>Scores that are always invalid.</summary>
    [Fact]
    public void A_score_that_cannot_be_is_not_read()
    {
        var good = new ModelScored(A, 1, Head.Empty, new RunId(OwnModel, "fed", 1), "federated", OwnModel, 40, "", Metrics);
        Assert.Null(EventValidator.GetError(good));
        Assert.All(
            [
                good with { Arm = "pooled" }, good with { Arm = "" }, good with { Model = "" }, good with { Patients = -1 },
                good with { Withheld = new string('x', 121) },
                good with { Metrics = default }, good with { Metrics = [null!] },
                good with { Metrics = [new ScoredMetric("patient-name", 1, null, null)] },
                good with { Metrics = [new ScoredMetric("auc", double.NaN, null, null)] },
                good with { Metrics = [new ScoredMetric("auc", 0.5, 0.4, null)] },
                good with { Metrics = [new ScoredMetric("auc", null, 0.4, 0.5)] },
                good with { Metrics = [new ScoredMetric("auc", 0.5, 0.6, 0.4)] },
                good with { Calibration = new SiteCalibration(1, null, default) },
                good with { Calibration = new SiteCalibration(double.NaN, null, [new(0, 1, 1)]) },
                good with { Calibration = new SiteCalibration(1, null, [new(0, -1, 1)]) },
            ],
            e => Assert.NotNull(EventValidator.GetError(e)));
    }

    private static ImmutableArray<ScoreOrder> Asked(ToldFederation told, SiteId site) => SiteRules.GetScoreOrders(told.State, site, 1000);

    private static ModelScored Joint(ToldFederation told, SiteId site) =>
        new(site, told.Next(site), Head.Empty, told.Run, ArmNames.Federated, Other, 40, "", Metrics);

    private static ModelScored Own(ToldFederation told, SiteId site) =>
        Joint(told, site) with { Arm = ArmNames.OwnModels, Model = OwnModel };

    private static ModelScored Withheld(ToldFederation told, long patients) =>
        Joint(told, A) with { Withheld = "fewer than 10 patients of a class", Patients = patients, Metrics = [] };

    private static ToldFederation Ended(ReportingSpec? reporting = null)
    {
        var told = new ToldFederation();
        told = new ToldFederation { Protocol = told.Protocol with { Reporting = reporting ?? told.Protocol.Reporting } };
        told.Begin(A, B, C, D);
        told.Open();
        Finish(told);
        return told;
    }

    private static void Finish(ToldFederation told)
    {
        told.GoToEnd();
        told.Tell(new RunEnded(told.Run, RunStatus.Completed, Other, ""));
    }
}
