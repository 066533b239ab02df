using Lamella.Pathology;

namespace Lamella.Consoles.Tests;

/// <summary>A contract stays the same on its way through a question, a draft and a hospital's file.</summary>
public sealed class StudyExtractionTests : FolderTests
{
    private static readonly string Hash = new('1', 64);

    private static readonly ExtractionContract Unusual = new()
    {
        Encoder = Hash,
        Scaling = InputScaling.HOptimus,
        Precision = EncoderPrecision.Int8,
        MicronsPerPixel = 1.14,
        TileSize = 256,
        Tissue = TissueMethod.Saturation,
        MinimumTissue = 0.00001,
        MaxTiles = 7,
        Seed = 9,
        NormaliseTo = StainMatrix.Reference,
        LeaveOut = [TileDefect.Fold, TileDefect.Blur],
        ReferenceFeatures = [0.1f, -3e-9f],
    };

    private static readonly StudyExtraction Shared = Unusual.ToStudy(2) with
    {
        Encoder = "own",
        Licence = "MIT: \"as is\"",
        Weights = new() { Files = [new("model.safetensors", 3_000_000_000, Hash), new("config.json", 77, Hash)], Like = "Midnight" },
    };

    [Fact]
    public void Every_key_and_word_of_a_contract_reaches_the_hospital()
    {
        ExtractionContract[] contracts =
        [
            new(), ExtractionContract.Usual, Unusual with { LeaveOut = [] }, Unusual with { LeaveOut = Enum.GetValues<TileDefect>() },
            Unusual with { Outlines = ["Tumor: Invasive", "1"], IgnoreOutlines = ["Région*"] },
            .. Enum.GetValues<InputScaling>().Select(scaling => Unusual with { Scaling = scaling }),
            .. Enum.GetValues<EncoderPrecision>().Select(precision => Unusual with { Precision = precision }),
            .. Enum.GetValues<TissueMethod>().Select(method => Unusual with { Tissue = method }),
            .. Enum.GetValues<TileSampling>().Select(sampling => Unusual with { Sampling = sampling }),
        ];
        foreach (var contract in contracts)
        {
            var drafted = Draft(contract.ToStudy(2)).Read();
            var bags = ProtocolReader.ParseOrThrow(ProtocolYaml.Write(drafted, drafted.Seeds), "the protocol").Inputs.Bags!;
            File.WriteAllText(PathOf("contract.json"), ContractText.Write(bags.Extraction!));

            Assert.Equal(JsonSerializer.Serialize(contract), JsonSerializer.Serialize(ExtractionContract.Read(PathOf("contract.json"))));
            Assert.Null(bags.GetContractFault(contract.ToFeatureContract(2)));
        }
    }

    [Fact]
    public void The_hash_covers_the_words_that_stored_bags_have()
    {
        Assert.Equal("slide, rgb h-optimus, resampled exactly, tissue saturation 1E-05, at most 7 seed 9, macenko to 0.555 0.7043 0.4427 "
            + "0.1516 0.809 0.5679 0.794 0.604, without blur fold, int8", Shared.ToFeatureContract().Preprocessing);
        Assert.Equal(ExtractionContract.Usual.ToFeatureContract(BuiltInEncoder.Features), StudyExtraction.BuiltIn.ToFeatureContract());
    }

    [Theory]
    [InlineData("maxTiles: 7", "maxTiles: 8", "another contract")]
    [InlineData("model.safetensors", "model.onnx", "a plain name")]
    [InlineData("model.safetensors", "../model.safetensors", "a plain name")]
    [InlineData("model.safetensors", "pytorch_model.bin", "could contain code")]
    [InlineData("config.json", "model.safetensors", "the same name")]
    [InlineData("bytes: 77", "bytes: 3000000000", "at most 5.0 GB")]
    [InlineData("encoder: own", "encoder: H0-mini", "its weights are Midnight's")]
    [InlineData("Midnight", "UNI", "do not let a coordinator pass it on")]
    [InlineData("referenceFeatures: \"", "referenceFeatures: \"AAAA", "damaged")]
    public void An_edited_draft_is_checked(string part, string replacement, string fault)
    {
        var edited = Draft(Shared).Protocol.Replace(part, replacement);

        Assert.Contains(fault, Assert.Throws<LamellaException>(() => ProtocolReader.ParseOrThrow(edited, "the draft")).Message);
    }

    [Fact]
    public void A_draft_keeps_the_questions_contract_although_every_extracted_slide_has_another()
    {
        var draft = Draft(Shared);

        Assert.Equal("north", Assert.Single(draft.Read().Sites).Id.Value);
        Assert.Contains(draft.Notes, note => note.Contains("south: Its slides were extracted with another encoder"));
        Assert.Equal(ProtocolEncoding.EncodeText(Shared), ProtocolEncoding.EncodeText(StudyQuestion.Of(draft.Read()).Extraction));
    }

    [Fact]
    public void A_question_with_a_budget_names_its_outlines()
    {
        static StudyExtraction Read(string keys) =>
            QuestionFile.Parse($"{QuestionTests.Question}\nencoder: built-in\n{keys}", "the question").Extraction!;
        static string Refuse(string keys) => Assert.Throws<LamellaException>(() => Read(keys)).Message;

        var outlined = Read("budget: overnight\noutlines: [Tumor]\nignoreOutlines: [Fold]");
        Assert.EndsWith("only inside outlines of Tumor, without outlines of Fold", outlined.Describe());
        Assert.Contains("whole slides", Read("budget: overnight").Describe());
        Assert.Contains("need a budget", Refuse("outlines: [Tumor]"));
        Assert.Contains("both read and ignored", Refuse("budget: overnight\noutlines: [Tumor]\nignoreOutlines: [tumor]"));
        Assert.Contains("without a comma", Refuse("budget: overnight\noutlines: ['a,b']"));
    }

    /// <summary>North has not extracted its slides yet, and South has used another contract.</summary>
    private static AnsweredDraft Draft(StudyExtraction extraction)
    {
        var patients = QuestionTests.Question.Replace("{id: north}", "{id: north}, {id: south}");
        var question = QuestionFile.Parse(string.Join('\n', ExtractionLines.Write(extraction).Prepend(patients)), "the question");
        static QuestionAnswered Answer(string site, ExtractedSlides? slides) =>
            new(new SiteId(site), 1, Head.Empty, Hash, "test", "", new QuestionCounts([0, 0, 0], [90, 90], [[0], [0]], slides));
        ImmutableArray<QuestionAnswered> answers = [Answer("north", null), Answer("south", new(Hash, 2, HasTiles: true))];
        return PastedDraft.FromAnswers(new QuestionState(Hash, question, "a test", "test", 0, answers), new DraftChoices());
    }
}
