using System.Diagnostics;
using System.Net;
using Lamella.Web;

namespace Lamella.Bench;

/// <summary>How quickly consoles and viewer answer over loopback, each in its own process, and how much memory they hold.</summary>
internal sealed class ConsolesBenchmark : IBenchmark
{
    /// <summary>Number of studies, and of those for each that the hospital approves.</summary>
    private const int Studies = 100, StudiesPerApproval = 25;

    private readonly List<BenchmarkRow> rows = [];

    public string Name => "consoles";

    public string Summary => "pages, slide tiles, a drawn region and memory of consoles and viewer, with 100 studies and 10,000 slides";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => RunAsync(scratch).GetAwaiter().GetResult();

    private static async Task<double> TimeAsync(Func<Task<HttpResponseMessage>> send)
    {
        var start = Stopwatch.GetTimestamp();
        using var response = await send();
        response.EnsureSuccessStatusCode();
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    private static double GetP95(IEnumerable<(string Tile, double Time)> requests)
    {
        var times = requests.Select(request => request.Time).Order().ToList();
        return times[times.Count * 95 / 100];
    }

    private static async Task<LamellaProcess> StartAsync(string host, string verb, ConsoleOptions options)
    {
        var program = LamellaProcess.Start(host, verb, options.Host, "--listen", $"{options.Address.Listen}");
        await program.HearAsync($"The {verb} is running");
        return program;
    }

    private static ConsoleOptions Place(string host) => new(host, WebAddress.Parse($"127.0.0.1:{Ports.FindFree()}"));

    private static async Task ProposeAsync(DemoFolder folder, DemoFederation federation, string data)
    {
        for (var i = 0; i < Studies; i++)
        {
            var file = Path.Combine(folder.FullName, $"{i}.yaml");
            await File.WriteAllTextAsync(file, i == 0 ? LargeHospital.Network : LargeHospital.CreateTableStudy(i));
            await federation.ProposeAsync(file, "a benchmark", "benchmark", default);
            if (i % StudiesPerApproval != 0)
                continue;
            var study = ProtocolReader.ReadOrThrow(file, []);
            await federation.ApproveAsync(study, LargeHospital.Site, data, "benchmark", "steward", default);
            await DemoTerminal.DoAsync(default, "study", "watch", study.Study, "--at", federation.CoordinatorPlace);
        }
    }

    private async Task<IReadOnlyList<BenchmarkRow>> RunAsync(string scratch)
    {
        var folder = DemoFolder.Open(Path.Combine(scratch, "f"), LargeHospital.Network);
        var data = Path.Combine(folder.Data, LargeHospital.Site.Value);
        LargeHospital.Write(data, scratch);
        await using var federation = await DemoFederation.StartAsync(folder, folder.ReadProtocol(), new(TextWriter.Null), default);
        await ProposeAsync(folder, federation, data);

        var (consortium, hospital) = (Place(federation.CoordinatorPlace), Place(federation.PlaceOf(LargeHospital.Site)));
        var researcherLink = DemoAccounts.Create(consortium, "bench", "Benchmark", "researcher", "operator", "auditor");
        var staffLink = DemoAccounts.Create(hospital, "bench", "Benchmark", "steward", "pathologist", "administrator");
        using var first = await StartAsync("coordinator", "console", consortium);
        using var second = await StartAsync("site", "console", hospital);
        using var viewer = await StartAsync("site", "viewer", Place(hospital.Host));
        using var researcher = await ConsoleVisitor.EnterAsync(researcherLink);
        using var staff = await ConsoleVisitor.EnterAsync(staffLink);
        const string study = "/studies/network";
        await ReadPagesAsync("coordinator", researcher, "/", study, "/hospitals", "/propose", "/ledger", "/people", "/tokens", "/acts");
        await ReadPagesAsync("hospital", staff, "/", study, "/studies/table-1", "/studies/table-1/map?table=clinical.csv", "/jobs",
            "/patients", "/egress", "/policy", "/health", "/roll-call");
        await ReadPagesAsync("coordinator", researcher, $"{study}/validation");
        await PredictAsync(staff, hospital.Host);
        await AskAsync(folder, federation, researcher, staff);
        using var entered = await staff.Http.GetAsync($"{study}/cases");
        await ViewAsync(staff.Http, entered.EnsureSuccessStatusCode().RequestMessage!.RequestUri!);
        foreach (var (name, program) in new[] { ("coordinator's console", first), ("hospital's console", second), ("viewer", viewer) })
            rows.Add(BenchmarkRow.AtMost($"consoles/{name}, peak memory", program.PeakMegabytes(), "MB", 300));
        return rows;
    }

    private async Task ReadPagesAsync(string console, ConsoleVisitor visitor, params string[] pages)
    {
        foreach (var page in pages)
        {
            List<double> times = [];
            while (times.Count < 10)
                times.Add(await TimeAsync(() => visitor.Http.GetAsync(page)));
            rows.Add(BenchmarkRow.Plain($"consoles/{console} {page}, median", Alternated.Median(times), "ms"));
            rows.Add(BenchmarkRow.AtMost($"consoles/{console} {page}, longest", times.Max(), "ms", 1000));
        }
    }

    private async Task AskAsync(DemoFolder folder, DemoFederation federation, ConsoleVisitor researcher, ConsoleVisitor staff)
    {
        var file = Path.Combine(folder.FullName, "question.yaml");
        await File.WriteAllTextAsync(file, QuestionFile.Write(StudyQuestion.Of(folder.ReadProtocol()) with { Question = "How many?" }));
        await DemoTerminal.DoAsync(default, "study", "ask", file, "--at", federation.CoordinatorPlace, "--purpose", "a benchmark",
            "--by", "benchmark");
        await federation.AnswerAsync("network", LargeHospital.Site, "benchmark", default);
        await ReadPagesAsync("hospital", staff, "/questions/network");
        await Eventually.HoldsAsync(async () => (await researcher.ReadAsync("/")).Contains("Replies\">1 of"));
        await ReadPagesAsync("coordinator", researcher, "/ask?example=survival", "/questions/network", "/questions/network/draft");
    }

    private async Task PredictAsync(ConsoleVisitor staff, string site)
    {
        await DemoTerminal.DoAsync(default, "site", "result", site, "network");
        await ReadPagesAsync("hospital", staff, "/studies/network/results/report.html", "/studies/network/prediction");
        var start = Stopwatch.GetTimestamp();
        await DemoTerminal.DoAsync(default, "site", "predict", site, $"table-{StudiesPerApproval}", "--table", "clinical.csv");
        rows.Add(BenchmarkRow.Plain("consoles/predicting all patients of the table", Stopwatch.GetElapsedTime(start).TotalSeconds, "s"));
        await ReadPagesAsync("hospital", staff, "/predictions");
        var results = (await staff.ReadAsync("/predictions")).Split('"').First(link => link.EndsWith("/results", StringComparison.Ordinal));
        rows.Add(BenchmarkRow.AtMost("consoles/their results", await TimeAsync(() => staff.Http.GetAsync(results)), "ms", 1000));
    }

    private async Task ViewAsync(HttpClient http, Uri page)
    {
        var start = Stopwatch.GetTimestamp();
        for (var isPreparing = true; isPreparing;)
        {
            using var response = await http.GetAsync(new Uri(page, "cases.json"));
            isPreparing = response.EnsureSuccessStatusCode().StatusCode == HttpStatusCode.Accepted;
        }

        rows.Add(BenchmarkRow.Plain("consoles/scoring all cases, once", Stopwatch.GetElapsedTime(start).TotalSeconds, "s"));
        rows.Add(BenchmarkRow.AtMost("consoles/list of cases", await TimeAsync(() => http.GetAsync(new Uri(page, "cases.json"))), "ms",
            1000));
        List<(string Patient, CaseSlide Slide)> cases = [];
        foreach (var patient in Enumerable.Range(1, 8).Select(i => $"{LargeHospital.Large}{i:00000}"))
        {
            start = Stopwatch.GetTimestamp();
            using var answer = await http.PostAsJsonAsync(new Uri(page, "case"), new { patient });
            cases.Add((patient, (await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>()).GetProperty("slides")[0]
                .Deserialize<CaseSlide>(JsonSerializerOptions.Web)!));
        }

        var (largest, slide) = cases.MaxBy(c => c.Slide.X.Length);
        rows.Add(BenchmarkRow.Plain($"consoles/a case of {cases[^1].Slide.X.Length:N0} tiles",
            Stopwatch.GetElapsedTime(start).TotalMilliseconds, "ms"));
        var (times, random) = (new List<(string Tile, double Time)>(), new RandomStream(1, "tiles", "", 0));
        while (times.Count < 400)
        {
            var below = random.NextInt(4);
            var (column, row) = (random.NextInt(Count(slide.Width)), random.NextInt(Count(slide.Height)));
            var tile = $"{slide.Folder}/{slide.Levels - 1 - below}/{column}_{row}.jpg";
            times.Add((tile, await TimeAsync(() => http.GetAsync(new Uri(page, tile)))));

            int Count(int pixels) => Math.Max(1, (pixels >> below) / SlidePyramid.Side);
        }

        rows.Add(BenchmarkRow.AtMost("consoles/slide tile, warm, p95", GetP95(times.Skip(100)), "ms", 100));
        rows.Add(BenchmarkRow.Plain("consoles/those not seen before, p95",
            GetP95(times.Skip(100).ExceptBy(times.Take(100).Select(t => t.Tile), t => t.Tile)), "ms"));
        int[] outline = [0, 0, slide.Width, 0, 0, slide.Height];
        foreach (var hasControl in new[] { false, true })
        {
            var time = await TimeAsync(() =>
                http.PostAsJsonAsync(new Uri(page, "region"), new { patient = largest, slide = 0, model = 0, outline, hasControl }));
            rows.Add(hasControl ? BenchmarkRow.Plain("consoles/its control with random tiles", time, "ms")
                : BenchmarkRow.AtMost($"consoles/drawn region, {slide.X.Length:N0} tiles", time, "ms", 2000));
        }
    }
}
