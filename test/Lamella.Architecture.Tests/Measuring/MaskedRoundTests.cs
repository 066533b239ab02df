namespace Lamella.Architecture.Tests;

/// <summary>The round that <c>bench masked-sites</c> and <c>bench masked-large</c> measure.</summary>
public sealed class MaskedRoundTests : FolderTests
{
    [Fact]
    public void It_gives_a_model_only_with_the_files_of_all_sites()
    {
        var study = MaskedRoundCost.CreateStudy(sites: 3, millions: 1, rounds: 1) with { SecureAggregation = new SecureAggregationSpec() };
        var round = new MaskedRound(PathOf(), study);
        round.Mask(study.Sites[0].Id);
        round.Mask(study.Sites[1].Id);
        Assert.Throws<InvalidOperationException>(round.Aggregate);

        round.Mask(study.Sites[2].Id);

        Assert.Null(Record.Exception(round.Aggregate));
    }
}
