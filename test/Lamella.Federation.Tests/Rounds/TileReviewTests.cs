using static Lamella.Federation.Tests.ToldFederation;

namespace Lamella.Federation.Tests;

/// <summary>Checks which counts of tiles a ledger accepts.</summary>
public sealed class TileReviewTests
{
    private static readonly TileCounts Counts = new(12, 2, 0.8, [new("tumour", 20, 0, 5), new("fat", 0, 6, 14), new("other", 0, 14, 21)]);

    [Fact]
    public void Counts_are_in_the_ledger_once_for_a_site()
    {
        var told = Ended();
        told.Tell(Said(told, A));
        told.Tell(Said(told, B));
        Assert.Equal([A, B], told.State.Studies[told.Study].TileReviews.Keys);
        told.Refuses(Said(told, A));
    }

    [Fact]
    public void Counts_follow_the_run_the_approval_and_the_protocol()
    {
        var told = Ended();
        told.Refuses(Said(told, Tester));
        told.Tell(told.Approval(Tester) with { Metrics = [SiteMetrics.TestMetrics] });
        told.Refuses(Said(told, Tester));
        told.Tell(told.Approval(Tester) with { Metrics = [SiteMetrics.TileCounts] });
        told.Tell(Said(told, Tester));
        told.Refuses(Said(told, A) with { Run = told.Run with { Seed = 2 } });
        told.Refuses(Said(Ended(isAsked: false), A));

        var running = Begun(isAsked: true);
        running.Refuses(Said(running, A));
    }

    [Fact]
    public void Numbers_must_be_possible_and_not_below_the_smallest_cell()
    {
        var told = Ended();
        foreach (var wrong in new[]
        {
            Counts with { Patients = 4 }, Counts with { Patients = 81 }, Counts with { Readers = 0 }, Counts with { Kappa = 1.5 },
            Counts with { Categories = [] }, Counts with { Categories = [.. Counts.Categories.Reverse()] },
            Counts with { Categories = Counts.Categories[..2] }, Counts with { Categories = [new("other", 0, 0, 0)] },
            Counts with { Categories = Counts.Categories.SetItem(0, new("patient 7", 20, 0, 5)) },
            Counts with { Categories = Counts.Categories.SetItem(0, new("tumour", 4, 0, 5)) },
            Counts with { Categories = Counts.Categories.SetItem(0, new("tumour", TileCounts.MaxTiles, 0, 5)) },
            Counts with { Categories = Counts.Categories.SetItem(0, new("fat", 20, 0, 5)) },
        })
            told.Refuses(Said(told, A) with { Counts = wrong });
        var need = new TissueNeed("tumour", true, 5, 0.9, 0, [new(0.1, 1), new(0.2, 1), new(0.3, 1)]);
        foreach (var wrong in new ImmutableArray<TissueNeed>[]
        {
            [need with { Patients = 4 }], [need with { Name = "stroma" }], [need with { Name = "other" }], [need, need],
            [need with { Found = 1.1 }], [need with { Mistaken = 2 }], [need with { Changes = need.Changes[1..] }],
        })
            told.Refuses(Said(told, A) with { Counts = Counts with { Needs = wrong } });
        told.Tell(Said(told, B) with { Counts = Counts with { Needs = [need, need with { IsHigh = false }] } });
        told.Tell(Said(told, A) with { Counts = Counts with { Kappa = null, Categories = Counts.Categories[1..] } });
    }

    [Fact]
    public void A_finished_study_can_ask_once_and_needs_no_new_approval()
    {
        var told = Ended(isAsked: false);
        foreach (var wrong in new[] { "tumour", "tumour,Tumour", "tumour,Other", "tumour,<b>", "a,b,c,d,e,f,g,h,i,j" })
            told.Refuses(Ask(told, wrong));
        told.Refuses(Ask(told) with { Class = "yes" });

        told.Tell(Ask(told));

        told.Refuses(Ask(told));
        Assert.False(TissueQuestion.Of(told.State.Studies[told.Study])!.IsPrespecified);
        told.Refuses(Said(told, Tester));
        told.Refuses(Said(told, A) with { Counts = Counts with { Proposals = ["<b>"] } });
        told.Tell(Said(told, A) with { Counts = Counts with { Proposals = ["apocrine change"] } });
    }

    [Fact]
    public void Kinds_that_precede_the_first_model_are_prespecified()
    {
        var running = Begun(isAsked: false);
        running.Tell(Ask(running));
        Assert.True(TissueQuestion.Of(running.State.Studies[running.Study])!.IsPrespecified);

        var listed = Ended();
        listed.Refuses(Ask(listed));
    }

    private static TissueAsked Ask(ToldFederation told, string kinds = "tumour,nécrose,fat") =>
        new(told.Study, [.. kinds.Split(',')], "a researcher");

    private static TilesReviewed Said(ToldFederation told, SiteId site) => new(site, told.Next(site), Head.Empty, told.Run, Counts);

    private static ToldFederation Ended(bool isAsked = true)
    {
        var told = Begun(isAsked);
        told.GoToEnd();
        told.Tell(new RunEnded(told.Run, RunStatus.Completed, Other, ""));
        return told;
    }

    private static ToldFederation Begun(bool isAsked)
    {
        var told = new ToldFederation();
        told = new ToldFederation
        {
            Protocol = told.Protocol with
            {
                Seeds = [1, 2],
                Inputs = told.Protocol.Inputs with { Bags = new BagInput { Dimension = 2 } },
                Reporting = new ReportingSpec { MinimumCell = 5, TileCategories = isAsked ? ["tumour", "stroma", "fat"] : null },
            },
        };
        told.Begin(A, B, C, D);
        told.Open();
        return told;
    }
}
