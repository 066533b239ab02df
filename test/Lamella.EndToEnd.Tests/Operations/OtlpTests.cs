using System.Net;

namespace Lamella.EndToEnd.Tests;

/// <summary>Metrics go to a collector where the standard variable names one, and nowhere else.</summary>
public class OtlpTests : FolderTests
{
    [Fact]
    public async Task A_coordinator_tells_a_collector_of_itself_when_it_is_asked_to()
    {
        var (port, collector) = (Ports.FindFree(), Ports.FindFree());
        using var listener = new HttpListener();
        listener.Prefixes.Add($"http://127.0.0.1:{collector}/");
        listener.Start();
        var heard = HearAsync(listener, "/v1/metrics");
        Assert.Equal(0, (await LamellaCommand.RunAsync("coordinator", "init", PathOf("hub"), "--federation", "test", "--address",
            $"127.0.0.1:{port}", "--listen", $"127.0.0.1:{port}")).Exit);
        using var hub = LamellaProcess.StartAs(["env", $"OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:{collector}",
            "OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf"], ["coordinator", "run", PathOf("hub")]);
        await hub.HearAsync("listens on");
        Assert.Equal(0, await hub.EndAsync());
        var text = await heard.WaitAsync(Eventually.Longest);
        Assert.Contains("lamella-coordinator", text);
        Assert.Contains("lamella.ledger.append.duration", text);
    }

    private static async Task<string> HearAsync(HttpListener listener, string path)
    {
        while (true)
        {
            var call = await listener.GetContextAsync();
            using var body = new MemoryStream();
            await call.Request.InputStream.CopyToAsync(body);
            call.Response.ContentType = "application/x-protobuf";
            call.Response.Close();
            if (call.Request.Url!.AbsolutePath == path)
                return Encoding.Latin1.GetString(body.ToArray());
        }
    }
}
