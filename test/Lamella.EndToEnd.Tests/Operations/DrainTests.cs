using System.Net.Sockets;

namespace Lamella.EndToEnd.Tests;

/// <summary>How a coordinator stops.</summary>
public class DrainTests : FolderTests
{
    [Fact]
    public async Task Sites_hear_why_the_line_ends_and_dial_again_and_the_run_ends_as_if_nothing_had_been()
    {
        using var study = new SmallFederation { Training = SmallFederation.Sgd(6, 4) };
        var simulated = await study.RunAsync();

        // The coordinator's clock is paused, so it must stop without waiting for a timer of its own.
        await using var federation = new NetworkFederation(study) { Time = new ManualTime() };
        var submitted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        federation.OnEvent = e =>
        {
            if (e is UpdateSubmitted { Round: 3 })
                submitted.TrySetResult();
        };
        await federation.BeginAsync();
        await submitted.Task.WaitAsync(Eventually.Longest);
        await federation.StopCoordinatorAsync().WaitAsync(Eventually.Longest);
        await Eventually.HoldsAsync(() => study.Hospitals.All(h => federation.HostOf(h.Site).Disconnection is not null));
        Assert.All(study.Hospitals, h => Assert.Equal(ErrorCodes.Unreachable, federation.HostOf(h.Site).Disconnection?.Code));

        await federation.StartCoordinatorAsync();
        await federation.EndWithAsync(simulated.Result.Model);
    }

    [Fact]
    public async Task A_coordinator_that_is_told_to_end_exits_with_nought_before_a_stalled_request_times_out_and_answers_no_more()
    {
        var place = PathOf("hub");
        var (made, _, errors) = await LamellaCommand.RunAsync("coordinator", "init", place, "--federation", "test", "--address",
            "localhost:7443", "--listen", $"127.0.0.1:{Ports.FindFree()}");
        Assert.True(made == 0, errors);
        using var hub = LamellaProcess.Start("coordinator", "run", place);
        await hub.HearAsync("listens on");
        Assert.Equal(0, (await LamellaCommand.RunAsync("coordinator", "status", place)).Exit);

        // The coordinator accepts connections in order, so it has this one when it answers the next.
        using var stalled = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await stalled.ConnectAsync(new UnixDomainSocketEndPoint(CoordinatorFolder.Open(place).Socket));
        await stalled.SendAsync("GET / HTTP/1.1\r\n"u8.ToArray());
        Assert.Equal(0, (await LamellaCommand.RunAsync("coordinator", "status", place)).Exit);

        var exit = await hub.EndAsync();
        var (_, output, _) = await hub.WaitAsync();

        // A coordinator that waited for this request would have answered it with a timeout.
        Assert.Equal(0, await stalled.ReceiveAsync(new byte[100]));
        Assert.Equal(0, exit);
        Assert.Contains("is stopping", output);
        Assert.NotEqual(0, (await LamellaCommand.RunAsync("coordinator", "status", place)).Exit);
    }
}
