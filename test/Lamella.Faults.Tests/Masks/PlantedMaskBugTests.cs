using static Lamella.Faults.Tests.MaskedPlays;

namespace Lamella.Faults.Tests;

/// <summary>Each invariant of masked runs must notice its broken guard.</summary>
public class PlantedMaskBugTests
{
    private static readonly SiteId A = Played.Site('a');

    [Fact]
    public void A_site_that_forgets_its_data_sends_two_data_sets_in_an_attempt() =>
        Assert.Contains("site-a sent files from two data sets in attempt 1", FaultRuns.Run(
            Network(quorum: 4, Fault(FaultKind.ConsentWithdrawn, A, 150, 1)), new PlantedBug { ForgetsData = true }).Violations);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_a_site_that_trusts_a_restored_record_sends_two_files_under_one_mask(bool isTrusted)
    {
        var federation = new SimulatedFederation(Network(quorum: 4), new PlantedBug { TrustsRestoredMasks = isTrusted });
        var site = federation.SiteOf(A);
        site.WorkDiffers = true;
        federation.Happened = e =>
        {
            if (e is not SiteStarted { Round: 2 } started || started.Site != A
                || federation.Coordinator.State!.RunOf(started.Run).Masks!.Attempt > 1)
                return;
            // The first file leaves, and is lost on the way.
            federation.Network.Cut(A, federation.Time.Now + TimeSpan.FromMinutes(5));
            federation.RestoreLater(site, TimeSpan.FromMinutes(5));
        };
        federation.Run();
        Assert.Equal(isTrusted ? ["site-a sent two files under one mask in round 2"] : [], federation.Truth.Violations);
    }

    [Fact]
    public void A_mean_with_a_wrong_weight_is_noticed()
    {
        var bug = new PlantedBug { Do = (jobs, job, plan, run, _) => jobs.Execute(job, plan, job is AggregateRound ? Miscount(run) : run) };
        Assert.Contains("the result of round 1 is not what the plain updates give", FaultRuns.Run(Network(quorum: 4), bug).Violations);

        static RunState Miscount(RunState run) => run with
        {
            CurrentRound = run.CurrentRound! with
            {
                Contributions = [.. run.CurrentRound.Contributions.Select(c => c with { Samples = c.Samples + 1 })],
            },
        };
    }

    [Fact]
    public void Sites_refuse_a_step_that_does_not_follow_from_the_sum()
    {
        var bug = new PlantedBug
        {
            Do = (jobs, job, plan, run, _) => jobs.Execute(job, plan,
                job is AggregateRound { Round: 1 } ? run with { Masks = run.Masks! with { Dropped = ["x"] } } : run),
        };
        var violations = FaultRuns.Run(Regression(), bug).Violations;
        Assert.Contains("the result of round 1 is not what the plain updates give", violations);
        Assert.Contains(violations, v => v.StartsWith("the run says Failed", StringComparison.Ordinal)
            && v.Contains($"site-a: {ErrorCodes.SumInvalid}", StringComparison.Ordinal));
    }

    [Fact]
    public void An_encoded_update_without_a_mask_is_noticed()
    {
        var truth = new GroundTruth();
        byte[] file = [.. BitConverter.GetBytes(1L), .. BitConverter.GetBytes(FixedPoint.Encode(-0.25))];
        var order = new RoundOrder(new RunId("", "fed", 1), 1, RoundKind.Training, "", null, null, 1, [])
        {
            Attempt = new AttemptOrder(1, 1, [], KeepsState: true),
        };
        truth.RecordMasked(ToyTraining.NameOf(file), new MaskedUpdate(A, order, 0, 1, [-0.25f]));
        truth.CheckLeaving(A, file);
        Assert.Equal(["site-a sent a file that is not masked"], truth.Violations);
    }
}
