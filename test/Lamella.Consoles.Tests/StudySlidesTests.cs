using Lamella.Pathology;

namespace Lamella.Consoles.Tests;

/// <summary>An encoder's way from the researcher through the coordinator to a hospital's extracted slides.</summary>
public sealed class StudySlidesTests : ConsoleTests
{
    private const string Asked = "/questions/first", Tensors = "model.safetensors";

    /// <summary>Weights that are only moved. They begin as safetensors do.</summary>
    private static readonly byte[] Content = [.. new byte[8], .. Enumerable.Repeat((byte)'{', 992)];

    private LocalClient Hub => field ??= Keep(new LocalClient(PathOf("c", "admin.sock"), ""));

    [Fact]
    [Trait("Tier", "long")]
    public async Task Accepted_weights_resume_their_download_and_the_studys_store_serves_a_question_too()
    {
        var painted = SyntheticConsortium.Write(PathOf("painted"), new SyntheticOptions { PatientsPerSite = 2, SlideWidth = 600 })[0];
        Directory.Move(painted.SlideFolder, PathOf("data", "scans"));
        var late = new DirectoryInfo(PathOf("data", "scans")).GetFiles()[0];
        late.MoveTo(PathOf("data", "slides", late.Name));
        await Terminal.ShareAsync(PathOf("registry"), PublishedModel.Dinov2().Save(PathOf("tiny")), CoordinatorFolder, "--license", "MIT");
        var extraction = Assert.Single(await Hub.ListEncodersAsync(default)).WithBudget(TileBudget.Overnight);
        Assert.Contains("were shared as tiny", await FaultOfAsync(ProposeAsync(extraction with { Encoder = "H0-mini" })));
        Assert.Contains("those of tileSize 224", await FaultOfAsync(ProposeAsync(extraction with { TileSize = 112 })));
        var study = await ProposeAsync(extraction);
        var console = await StartAsync(SiteConsole.Kind);
        var steward = await console.EnterAsync("steward");

        Assert.Contains("need your acceptance", (await steward.SendAsync(study, $"{study}/slides/estimate", ("slides", "scans"))).Page);
        Assert.False(Directory.Exists(Site.Encoders));

        // The hospital has the first half, and the coordinator has lost it: only a resumed download has the right hash.
        var bytes = await File.ReadAllBytesAsync(PathOf("tiny", Tensors));
        var half = bytes.Length / 2;
        var part = new WeightsFolder(Site.Encoders, extraction.Weights!).PartOf(extraction.Weights!.Files[0]);
        DurableFile.Replace(part, file => file.Write(bytes, 0, half));
        Array.Clear(bytes, 0, half);
        await File.WriteAllBytesAsync(FindSharedTensors(), bytes);
        await RestartCoordinatorAsync(meanwhile: async () =>
        {
            await steward.SendAsync(study, $"{study}/slides/estimate", ("slides", "scans"), ("accepted", extraction.EncoderSha256));
            await Eventually.HoldsAsync(async () => (await steward.ReadAsync(study)).Contains("0 of 1"));
        });
        Assert.Contains("on this computer", await WaitAsync(steward, study));
        await steward.SendAsync(study, $"{study}/slides/extraction");

        Assert.Contains("1 slide ready", await WaitAsync(steward, study));
        await EstimateAsync(steward, study, extraction, "slides");
        await steward.SendAsync(study, $"{study}/slides/extraction");
        await WaitAsync(steward, study);
        Assert.Contains("are accepted, with their licence: MIT", console.ReadActs());
        var registry = Assert.Single(Directory.GetFileSystemEntries(Site.Encoders));
        Assert.Equal(registry, Site.FindRegistry(extraction));
        Assert.Equal(registry, Site.FindRegistry(extraction with { Precision = StudyExtraction.Float32 }));
        Assert.Null(Site.FindRegistry(extraction with { Precision = "int8" }));
        Assert.Empty(Directory.GetFiles(registry, "int8.*", SearchOption.AllDirectories));
        var folder = SlideStoreFolder.BagsIn(Assert.Single(Directory.GetDirectories(Site.Stores)));
        var bags = BagStore.Open(folder);
        Assert.Equal(2, BagFiles.List(folder).Count);
        var forDrafts = Worker.StoreExtraction.Find(folder, bags.RequireOneContract([.. bags.Patients]), PathOf("registry"));
        Assert.Equal(ProtocolEncoding.EncodeText(extraction), ProtocolEncoding.EncodeText(forDrafts));

        await AskAsync(extraction);
        await AskAsync(extraction.WithBudget(TileBudget.Thorough), "second");
        Assert.Matches("(?s)Your slides are extracted.*value=\"extracted/tiny-\\w+\" selected", await steward.ReadAsync(Asked));
        Assert.DoesNotMatch("value=\"extracted/tiny|I accept", await steward.ReadAsync("/questions/second"));
    }

    [Fact]
    public async Task Weights_that_give_another_encoder_or_have_changed_at_the_coordinator_leave_nothing_at_the_hospital()
    {
        var folder = PublishedModel.Dinov2().Save(PathOf("tiny"));
        var files = Directory.GetFiles(folder).ToDictionary(file => Path.GetFileName(file), File.ReadAllBytes);
        var extraction = Describe([.. files.Select(file => DescribeFile(file.Key, file.Value))]);
        foreach (var missing in await Hub.AnnounceAsync(extraction, default))
            await Hub.ShareFileAsync(missing.Sha256, new MemoryStream(files[missing.Name]), default);
        await AskAsync(extraction);
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");

        (byte[] Stored, string Fault)[] cases =
        [
            (files[Tensors], "give another encoder"),
            (files[Tensors][..^1], "lacks the weights"),
            (new byte[files[Tensors].Length], "another size or content"),
        ];
        foreach (var (stored, fault) in cases)
        {
            await File.WriteAllBytesAsync(FindSharedTensors(), stored);
            Assert.Contains(fault, await EstimateAsync(steward, Asked, extraction, "slides"));
            Assert.Empty(Directory.GetFileSystemEntries(Site.Encoders));
        }

        Assert.Equal(Tensors, Assert.Single(await Hub.AnnounceAsync(extraction, default)).Name);
    }

    [Fact]
    public async Task The_page_takes_only_the_publishers_file_of_gated_weights()
    {
        var extraction = Describe(DescribeFile(Tensors, Content));
        await AskAsync(extraction with { Weights = extraction.Weights! with { DownloadFrom = "the publisher's page" } });
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        Assert.Matches("(?s)the publisher's page.*model.safetensors.*1.0 kB", await steward.ReadAsync(Asked));

        foreach (var (content, fault) in ListWrongFiles())
        {
            Assert.Contains(fault, await UploadAsync(steward, content));
            Assert.Empty(Directory.GetFileSystemEntries(Site.Encoders));
        }

        Assert.Contains("I accept the weights", await UploadAsync(steward, Content));

        // These weights cannot be built, and the steward need not add them again.
        Assert.Matches("(?s)LML\\d.*I accept the weights", await EstimateAsync(steward, Asked, extraction, "slides"));
    }

    [Fact]
    public async Task The_coordinator_keeps_only_whole_plain_weights_and_gives_them_only_to_hospitals_that_were_asked()
    {
        var file = DescribeFile(Tensors, Content);
        var disguised = await File.ReadAllBytesAsync(PublishedModel.Timm().SaveTorch(Folder));
        async Task RefuseAsync(WeightsFile announced, byte[] content, string fault)
        {
            await Hub.AnnounceAsync(Describe(announced), default);
            Assert.Empty(await Hub.ListEncodersAsync(default));
            Assert.Contains(fault, await FaultOfAsync(Hub.ShareFileAsync(announced.Sha256, new MemoryStream(content), default)));
            Assert.Empty(Directory.GetFileSystemEntries(PathOf("c", "encoders")));
        }

        foreach (var (content, fault) in ListWrongFiles())
            await RefuseAsync(file, content, fault);
        await RefuseAsync(DescribeFile(Tensors, disguised), disguised, "another format than safetensors");
        Assert.Contains("could contain code", await FaultOfAsync(Hub.AnnounceAsync(Describe(file with { Name = "model.pt" }), default)));
        Assert.Contains("lacks the weights", await FaultOfAsync(AskAsync(Describe(file))));
        Assert.Contains("lacks the weights", await FaultOfAsync(ProposeAsync(Describe(file))));

        await Hub.AnnounceAsync(Describe(file), default);
        await Hub.ShareFileAsync(file.Sha256, new MemoryStream(Content), default);
        Assert.Contains("may not read", await FaultOfAsync(SiteHost.DownloadWeightsAsync(file, PathOf("early"), default)));
        await AskAsync(Describe(file));
        await SiteHost.DownloadWeightsAsync(file, PathOf("asked"), default);
    }

    [Fact]
    public async Task Graphs_pickles_and_oversized_weights_are_not_shared_and_a_gated_encoder_names_its_publisher()
    {
        Task<string> RefuseAsync(string path) =>
            FaultOfAsync(Terminal.ShareAsync(PathOf("registry"), path, CoordinatorFolder, "--license", "MIT"));
        var pickle = PublishedModel.Timm().SaveTorch(Folder);
        using (var sparse = File.Create(PathOf("large.safetensors")))
            sparse.SetLength(EncoderWeights.MaxBytes + 1);

        Assert.Contains("graph is never sent", await RefuseAsync(PathOf("model.onnx")));
        Assert.Contains("could contain code", await RefuseAsync(pickle));
        Assert.Contains("at most 5.0 GB", await RefuseAsync(PathOf("large.safetensors")));
        Assert.False(Directory.Exists(PathOf("c", "encoders")));
    }

    [Fact]
    public async Task Restricted_weights_reach_the_coordinator_only_on_request()
    {
        var weights = PublishedModel.Dinov2().Save(PathOf("tiny"));
        Task<string> ShareAsync(params string[] options) =>
            Terminal.ShareAsync(PathOf("registry"), weights, CoordinatorFolder, ["--license", "For our institute only", .. options]);
        string[] ListCopies() => Directory.GetFiles(PathOf("c", "encoders"), "*.safetensors", SearchOption.AllDirectories);

        Assert.Contains("--send-weights", await ShareAsync());
        Assert.Empty(ListCopies());

        Assert.Contains("features in fast8", await ShareAsync("--send-weights"));
        Assert.Single(ListCopies());
    }

    [Fact]
    public async Task The_form_sets_the_chosen_budget_and_a_copy_keeps_it()
    {
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        async Task<StudyExtraction?> SendAsync(string page, string name, string encoder, string budget)
        {
            Dictionary<string, string> form = new(QuestionForm.Fill(QuestionFile.Examples[0])) { ["study"] = name, ["encoder"] = encoder };
            await researcher.AskAsync(page, new(form) { ["budget"] = budget, [SlidesChoice.WordsField] = "own" });
            return QuestionState.Find([.. Coordinator.State.Questions.Values], name).Question.Extraction;
        }

        var unshared = new Dictionary<string, string>(QuestionForm.Fill(QuestionFile.Examples[0])) { ["encoder"] = "H0-mini" };
        var refused = await researcher.AskAsync("/ask", new(unshared) { ["budget"] = "overnight" });
        Assert.Matches("(?s)H0-mini</b>.{0,99}Recommended.*CC-BY-NC-ND.*share . --like H0-mini", refused);
        Assert.Equal(0, (await SendAsync("/ask", "one", "built-in", "thorough"))?.MaxTiles);
        Assert.Equal(0, (await SendAsync("/ask?copy=one", "two", SlidesChoice.Copied, "overnight"))?.MaxTiles);
        Assert.Null(await SendAsync("/ask", "foreign", SlidesChoice.InWords, "overnight"));
        Assert.Equal(1000, (await SendAsync("/ask?copy=one", "three", "built-in", "overnight"))?.MaxTiles);
    }

    /// <summary>The long file is larger than other forms may be.</summary>
    private static (byte[] Content, string Fault)[] ListWrongFiles() =>
    [
        (Content[..600], "ends after 600 of 1,000 bytes"),
        (new byte[20_000_000], "longer than 1,000 bytes"),
        ([.. Content[..^1], 0], "other content"),
    ];

    private static WeightsFile DescribeFile(string name, byte[] content) =>
        new(name, content.Length, Convert.ToHexStringLower(SHA256.HashData(content)));

    private static StudyExtraction Describe(params ImmutableArray<WeightsFile> files) =>
        StudyExtraction.BuiltIn with { Encoder = "tiny", EncoderSha256 = new('e', 64), Weights = new() { Files = files } };

    private static async Task<string> FaultOfAsync(Task refused) => (await Assert.ThrowsAnyAsync<Exception>(() => refused)).Message;

    private static async Task<string> EstimateAsync(ConsoleVisitor steward, string page, StudyExtraction accepted, string slides)
    {
        await steward.SendAsync(page, $"{page}/slides/estimate", ("slides", slides), ("accepted", accepted.EncoderSha256));
        return await WaitAsync(steward, page);
    }

    private static async Task<string> WaitAsync(ConsoleVisitor steward, string page)
    {
        await Eventually.HoldsAsync(async () => !(await steward.ReadAsync(page)).Contains("Preparing your slides"));
        return await steward.ReadAsync(page);
    }

    private static async Task<string> UploadAsync(ConsoleVisitor steward, byte[] content)
    {
        using var form = new MultipartFormDataContent();
        foreach (var (name, value) in await steward.ReadFormAsync(Asked, $"{Asked}/slides/weights"))
            form.Add(new StringContent(value), name);
        form.Add(new ByteArrayContent(content), "file", "model (1).safetensors");
        using var response = await steward.Http.PostAsync($"{Asked}/slides/weights", form);
        return await response.Content.ReadAsStringAsync();
    }

    private string FindSharedTensors() => Directory.GetFiles(PathOf("c", "encoders"), Tensors, SearchOption.AllDirectories).Single();

    private Task AskAsync(StudyExtraction extraction, string name = "first") =>
        PutQuestionAsync(string.Join('\n', ExtractionLines.Write(extraction).Prepend(QuestionTests.Question.Replace("first", name))));

    /// <returns>The address of the study's page.</returns>
    private async Task<string> ProposeAsync(StudyExtraction extraction)
    {
        var bags = $"bags: {{dimension: {extraction.Dimension}, pool: [mean], extraction: {ProtocolEncoding.EncodeText(extraction)}}}";
        var text = Protocol.Replace("study: small", "study: tissue").Replace("clinical: [age, grade], standardise: declared", bags);
        var proposed = await Hub.ProposeAsync(ProtocolReader.ParseOrThrow(text, "the protocol"), "a test", "test", default);
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        return $"/studies/{Readable.Hash(proposed.Study)}";
    }
}
