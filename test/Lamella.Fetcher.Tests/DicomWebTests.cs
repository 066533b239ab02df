using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Lamella.Fetcher.Tests;

/// <summary>What the standard allows and Orthanc does not do, with a scripted server that ignores filters and has pages of two.</summary>
public sealed class DicomWebTests : ArchiveClientTests
{
    private const string Small = "--b\r\nContent-Type: application/dicom\r\n\r\nsmall\r\n", End = "--b--\r\n",
        Whole = Small + "--b\r\nContent-Type: application/dicom; transfer-syntax=1.2\r\n\r\nthe larger\r\n" + End;

    private static readonly string[] Studies = [Study("1.1", "A1x", "P9"), Study("1.2", "a1", "P8"), Study("1.3", "A1", "P1"),
        Study("1.4", "B&1", "P2"), Study("1.5", "B&1", "P3")];

    private static readonly string[] AllSeries = [Series("2.1", "SM"), Series("2.2", "SR"), Series("2.3", "SM"), Series("../2", "SM")];

    private readonly int port = Ports.FindFree(), otherPort = Ports.FindFree();
    private readonly Queue<RequestDelegate> retrievals = [];
    private readonly Dictionary<string, string[]> lists = new() { ["studies"] = Studies, ["series"] = AllSeries, ["instances"] = [] };
    private bool ignoresOffset;

    [Fact]
    public async Task A_search_reads_all_pages_and_finds_only_slides_of_exactly_this_identifier()
    {
        await using var server = await StartAsync();

        Assert.Equal<string>(["2.1.dcm", "2.3.dcm"], (await AskAsync(FetchKind.Search, "A1")).Files);
        Assert.Equal(FetchFailure.Missing, (await AskAsync(FetchKind.Search, "A")).Failure);
        Assert.Contains("several patients", (await AskAsync(FetchKind.Search, "B&1")).Failure!.Fault);
        foreach (var wide in new[] { "A*", "A?", @"A1\a1", " " })
            Assert.Contains("was not sent", (await AskAsync(FetchKind.Search, wide)).Failure!.Fault);
        ignoresOffset = true;
        Assert.Contains("does not list all", (await AskAsync(FetchKind.Search, "A1")).Failure!.Fault);
    }

    [Fact]
    public async Task Busy_partial_and_cut_replies_are_repeated_after_growing_pauses()
    {
        await using var server = await StartAsync();
        Reply(429, first: call => call.Response.Headers.RetryAfter = "90");
        Reply(206, Whole);
        Reply(200, Small + End);
        Reply(200, Whole[..^12]);
        Reply(406, first: call => Assert.EndsWith("transfer-syntax=*", $"{call.Request.Headers.Accept}"));
        Reply(200, Whole, call => Assert.Contains("transfer-syntax=1.2.840.10008.1.2.4.50", $"{call.Request.Headers.Accept}"));

        Assert.Null(await FetchAsync());

        Assert.Equal([90, 2, 4, 8], Waits);
        Assert.Equal(["small", "the larger"], Directory.GetFiles(Fetched).Order().Select(File.ReadAllText));
    }

    [Fact]
    public async Task A_renewed_token_is_used_and_goes_to_no_other_server()
    {
        await using var server = await StartAsync($"    tokenFile: {PathOf("token")}");
        await File.WriteAllTextAsync(PathOf("token"), "old\r\n");
        List<string> tokens = [];
        foreach (var status in new[] { 401, 307, 200 })
        {
            Reply(status, Whole, call =>
            {
                tokens.Add($"{call.Request.Headers.Authorization}");
                File.WriteAllText(PathOf("token"), "new");
                call.Response.Headers.Location = $"http://127.0.0.1:{otherPort}/copy";
            });
        }

        Assert.Null(await FetchAsync());

        Assert.Equal(["Bearer old", "Bearer new", ""], tokens);
    }

    [Fact]
    public async Task A_certificate_needs_the_hospitals_authority_and_no_redirect_leaves_https()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (request, names) = (new CertificateRequest("CN=pacs", key, HashAlgorithmName.SHA256), new SubjectAlternativeNameBuilder());
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        await using var server = await StartAsync(certificate: certificate);
        await File.WriteAllTextAsync(PathOf("authority.pem"), certificate.ExportCertificatePem());
        await File.WriteAllTextAsync(PathOf("password"), "a:b\n");
        Reply(302, first: call => call.Response.Headers.Location = $"http://127.0.0.1:{otherPort}/copy");
        Reply(200, Whole, call => Assert.Equal("Basic YTpi", $"{call.Request.Headers.Authorization}"));

        Assert.Contains("authorityFile", (await FetchAsync())!.Remedy);
        await File.AppendAllTextAsync(Policy, $"    authorityFile: {PathOf("authority.pem")}\n    passwordFile: {PathOf("password")}");
        Assert.Contains("unencrypted", (await FetchAsync())!.Fault);
        Assert.Null(await FetchAsync());
    }

    [Fact]
    public async Task One_slide_fails_alone_and_a_stopped_archive_fails_for_all()
    {
        await using var server = await StartAsync("    maxBytes: 1000");
        Reply(410);
        Reply(403);
        Reply(200, Whole.Replace("small", new string('x', 1000)));

        Assert.Equal(FetchFailure.Missing, await FetchAsync());
        Assert.Equal(FetchFailureKind.Slide, (await FetchAsync())!.Kind);
        Assert.Contains("maxBytes", (await FetchAsync())!.Remedy);
        await server.StopAsync();
        Assert.Equal(FetchFailureKind.Archive, (await FetchAsync())!.Kind);
    }

    [Theory]
    [InlineData("", "series", "2.7")]
    [InlineData("    match: SeriesInstanceUID", "series", "2.7")]
    [InlineData("    match: ContainerIdentifier", "series", "G7")]
    [InlineData("    match: ContainerIdentifier", "instances", "G7")]
    public async Task A_UID_or_a_barcode_names_one_slide(string settings, string level, string id)
    {
        await using var server = await StartAsync(settings);
        lists[level] = [Instance(6), Instance(7), Instance(77)];

        var answer = await AskAsync(FetchKind.Search, id);

        Assert.Equal<string>(["2.7.dcm"], answer.Files);
        Assert.Equal("P1", answer.PatientId);
        Assert.Equal(FetchFailure.Missing, (await AskAsync(FetchKind.Search, id + "0")).Failure);
    }

    [Fact]
    public async Task A_list_with_fewer_series_than_the_case_counts_gives_its_slides_and_a_failure()
    {
        await using var server = await StartAsync();
        lists["studies"] = [Studies[2].Insert(1, """ "00201206": {"Value": [4]}, """)];
        var answer = await AskAsync(FetchKind.Search, "A1");
        Assert.Equal(2, answer.Files.Length);
        Assert.Contains("3 of 4 series", answer.Failure!.Fault);

        lists["series"] = [.. AllSeries, Series("2.4", "CT")];
        Assert.Null((await AskAsync(FetchKind.Search, "A1")).Failure);
    }

    [Theory]
    [InlineData(404)]
    [InlineData(501)]
    public async Task An_archive_that_sends_no_series_is_asked_for_each_instance(int status)
    {
        await using var server = await StartAsync();
        lists["instances"] = [Instance(1), Instance(2)];
        Reply(status);
        Reply(200, Small + End, call => Assert.EndsWith("/series/2.3/instances/3.1", call.Request.Path.Value));
        Reply(400);
        retrievals.Enqueue(call =>
        {
            call.Response.ContentType = "application/dicom";
            return call.Response.WriteAsync("plain");
        });

        Assert.Null(await FetchAsync());

        Assert.Equal(["small", "plain"], Directory.GetFiles(Fetched).Order().Select(File.ReadAllText));
    }

    [Fact]
    public async Task After_status_400_other_transfer_syntaxes_are_asked_for()
    {
        await using var server = await StartAsync();
        Reply(400);
        Reply(400);
        Reply(200, Whole, call => Assert.EndsWith("transfer-syntax=1.2.840.10008.1.2.4.50", $"{call.Request.Headers.Accept}"));

        Assert.Null(await FetchAsync());
    }

    [Fact]
    public async Task Oversized_replies_are_refused_at_once_with_their_limit()
    {
        const string Report = "--b\r\nContent-Type: text/plain\r\n\r\n";
        await using var server = await StartAsync("    maxBytes: 1000");
        Reply(200, $"{Report}{new string('x', 1001)}\r\n{Whole}");
        Reply(200, string.Concat(Enumerable.Repeat(Report + "\r\n", 10_000)) + Whole);

        Assert.Contains("maxBytes", (await FetchAsync())!.Remedy);
        Assert.Contains("10,000 parts", (await FetchAsync())!.Fault);
        lists["studies"] = [Study("1.3", "A1", new string('x', 16 << 20))];
        Assert.Contains("16 MiB", (await FetchAsync())!.Fault);
        Assert.Empty(Waits);
    }

    private static string Instance(int number) => Study("1.3", "A1", "P1").Insert(1,
        $$""" "00080018": {"Value": ["3.{{number}}"]}, "0020000E": {"Value": ["2.{{number}}"]}, "00400512": {"Value": ["G{{number}}"]},""");

    private static string Study(string uid, string accession, string patient) =>
        $$"""{"0020000D": {"Value": ["{{uid}}"]}, "00080050": {"Value": ["{{accession}} "]}, "00100020": {"Value": ["{{patient}}"]} }""";

    private static string Series(string uid, string modality) =>
        $$"""{"0020000E": {"Value": ["{{uid}}"]}, "00080060": {"Value": ["{{modality}}"]}, "00201209": {"Value": [2]} }""";

    private async Task<FetchFailure?> FetchAsync() => (await AskAsync(FetchKind.Hold, "A1", "2.3.dcm")).Failure;

    private void Reply(int status, string body = "", Action<HttpContext>? first = null) => retrievals.Enqueue(call =>
    {
        first?.Invoke(call);
        (call.Response.StatusCode, call.Response.ContentType) = (status, "multipart/related; type=application/dicom; boundary=b");
        return call.Response.WriteAsync(body);
    });

    private async Task<WebApplication> StartAsync(string settings = "", X509Certificate2? certificate = null)
    {
        await File.WriteAllTextAsync(Policy,
            ArchiveServer.NameOrthanc(port).Replace("http", certificate is null ? "http" : "https") + settings);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrel(kestrel =>
        {
            kestrel.Listen(IPAddress.Loopback, port, listener => _ = certificate is null ? listener : listener.UseHttps(certificate));
            kestrel.Listen(IPAddress.Loopback, otherPort);
        });
        var app = builder.Build();
        app.Run(call => call.Request.Query.ContainsKey("offset") ? SearchAsync(call) : retrievals.Dequeue()(call));
        await app.StartAsync();
        return app;
    }

    private async Task SearchAsync(HttpContext call)
    {
        var rest = lists[Path.GetFileName(call.Request.Path.Value!)]
            .Skip(ignoresOffset ? 0 : int.Parse(call.Request.Query["offset"]!)).ToList();
        if (rest.Count > 2)
            call.Response.Headers.Warning = $"299 pacs: There are {rest.Count - 2} additional results that can be requested";
        if (rest.Count == 0)
            call.Response.StatusCode = 204;
        else
            await call.Response.WriteAsync($"[{string.Join(',', rest.Take(2))}]");
    }
}
