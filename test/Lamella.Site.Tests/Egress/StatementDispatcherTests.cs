using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>Updates that cannot be sent at first.</summary>
public sealed class StatementDispatcherTests
{
    [Fact]
    public async Task Whatever_fails_in_an_upload_is_reported_and_the_next_tick_tries_again()
    {
        using var log = new TestLog();
        var faults = new SiteFaults(log.CreateLogger(""));
        var again = new TaskCompletionSource();
        var tries = 0;
        await using var dispatcher = new StatementDispatcher(gate: null!, FileOf, faults);
        var update = new UpdateSubmitted(Me, 1, new Head(-1, LedgerHash.Zero), Run, 1, LedgerBuilder.CreateBlobName("base"),
            LedgerBuilder.CreateBlobName("update"), 1 << 20, 80, 0, 10, null, null, 0, 64);
        var statement = SignedStatement.Sign(update, SimulatedSignatures.SignerOf("north"));
        await Eventually.HoldsAsync(() =>
        {
            dispatcher.Send(statement);
            return again.Task.IsCompleted;
        });

        Assert.Equal(ErrorCodes.DiskFull, faults.Judge(SiteFaults.Sending).Code);

        string FileOf(SiteStatement naming, StatementFile file)
        {
            if (++tries == 2)
                again.SetResult();
            throw new UnauthorizedAccessException("The share is closed.");
        }
    }
}
