using Microsoft.Extensions.Logging;

namespace Lamella.Site.Tests;

public class SiteFaultsTests
{
    [Fact]
    public async Task Each_kind_of_work_keeps_its_fault_until_it_succeeds()
    {
        using var log = new TestLog();
        var faults = new SiteFaults(log.CreateLogger(""));
        faults.Report(SiteFaults.Worker, new LamellaException(ErrorCodes.WorkerDied, "It died.", "Look."));
        await faults.RunAsync(SiteFaults.Renewal, () => throw new LamellaException(ErrorCodes.Unreachable, "No answer.", "Wait."));
        await faults.RunAsync(SiteFaults.Renewal, () => Task.CompletedTask);
        Assert.Equal((HealthVerdict.Warn, ErrorCodes.WorkerDied),
            (faults.Judge(SiteFaults.Worker).Verdict, faults.Judge(SiteFaults.Worker).Code));
        Assert.All(SiteFaults.Kinds.Remove(SiteFaults.Worker), kind => Assert.Equal(HealthVerdict.Pass, faults.Judge(kind).Verdict));
    }

    [Theory]
    [InlineData(SiteFaults.Worker, HealthVerdict.Pass)]
    [InlineData(SiteFaults.Sending, HealthVerdict.Pass)]
    [InlineData(SiteFaults.Renewal, HealthVerdict.Warn)]
    internal void A_refused_file_is_only_logged_and_a_refused_renewal_is_a_problem(string kind, HealthVerdict verdict)
    {
        using var log = new TestLog();
        var faults = new SiteFaults(log.CreateLogger(""));

        faults.Report(kind, new LamellaException(ErrorCodes.CallerRefused, "Not now.", "Wait."));

        Assert.Equal(verdict, faults.Judge(kind).Verdict);
        Assert.StartsWith(ErrorCodes.CallerRefused, Assert.Single(log.Messages).Message);
    }

    [Fact]
    public void A_refused_file_does_not_hide_a_worker_that_died()
    {
        using var log = new TestLog();
        var faults = new SiteFaults(log.CreateLogger(""));

        faults.Report(SiteFaults.Worker, new LamellaException(ErrorCodes.WorkerDied, "It died.", "Look."));
        faults.Report(SiteFaults.Worker, new LamellaException(ErrorCodes.CallerRefused, "Not now.", "Wait."));

        Assert.Equal(ErrorCodes.WorkerDied, faults.Judge(SiteFaults.Worker).Code);
    }

    [Fact]
    public async Task A_bug_is_logged_with_the_place_where_it_happened_and_without_its_text()
    {
        using var log = new TestLog();
        await new SiteFaults(log.CreateLogger("")).RunAsync(SiteFaults.Program, () => throw new InvalidOperationException("patient 007"));
        var (level, _, message) = Assert.Single(log.Messages);
        Assert.Equal(LogLevel.Error, level);
        Assert.Contains(nameof(InvalidOperationException), message);
        Assert.Contains(nameof(A_bug_is_logged_with_the_place_where_it_happened_and_without_its_text), message);
        Assert.DoesNotContain("patient 007", message);
    }
}
