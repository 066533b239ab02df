using Lamella.Pathology;

namespace Lamella.Consoles.Tests;

/// <summary>Weights get a published model's licence and scores only if they have its hash.</summary>
public sealed class WeightsLicenceTests : FolderTests
{
    [Theory]
    [InlineData("MIT", null, null, true)]
    [InlineData("apache 2.0", null, null, true)]
    [InlineData("MIT, for research only", null, null, false)]
    [InlineData("Apache-2.0 WITH Commons Clause", null, null, false)]
    [InlineData("CC-BY-NC-4.0", null, null, false)]
    [InlineData(null, "DINOv2-S", "DINOv2-S", true)]
    [InlineData(null, "DINOv2-S", null, false)]
    [InlineData("MIT", "DINOv2-S", null, true)]
    [InlineData("internal", "DINOv2-S", "DINOv2-S", false)]
    [InlineData("MIT", "H0-mini", null, false)]
    [InlineData("MIT", null, "Virchow2", false)]
    [InlineData(null, "Virchow", "Virchow", false)]
    public void Weights_travel_only_under_a_known_permissive_licence(string? licence, string? like, string? fileOf, bool travels) =>
        Assert.Equal(travels, new SharingTerms(licence).FindDownload(Describe(like, fileOf)) is null);

    [Fact]
    public void A_pickle_of_a_named_encoder_is_downloaded_from_its_publisher() =>
        Assert.EndsWith("facebook/dinov2-small", new SharingTerms("MIT").FindDownload(Describe("DINOv2-S", null, "pytorch_model.bin")));

    [Fact]
    public void A_gated_file_is_recognised_and_is_not_sent_even_on_request() => Assert.ThrowsCode(ErrorCodes.EncoderRefused,
        () => new SharingTerms("MIT", MustSend: true).FindDownload(Describe(null, "Virchow2")), "Virchow2");

    [Fact]
    public void The_published_file_of_another_model_is_refused() => Assert.ThrowsCode(ErrorCodes.EncoderRefused,
        () => KnownEncoder.Find("H-optimus-0").RequireNoOtherModel(HashOf("H-optimus-1"), "file"), "H-optimus-1");

    [Fact]
    public void Only_the_published_file_gets_the_published_scores()
    {
        var weights = PublishedModel.Dinov2().Save(PathOf("tiny"));
        var registry = new EncoderRegistry(PathOf("registry"));
        RegisteredEncoder Import(string folder) => EncoderImport.Run(weights, folder, null, null) with { Like = "DINOv2-S" };

        var other = registry.Add(weights, "MIT", "tiny", Import).Encoder;
        Assert.Equal(FileDigest.Sha256(Path.Combine(weights, "model.safetensors")), other.SourceSha256);
        foreach (var unverified in new[] { other, other with { SourceSha256 = null }, other with { Like = "Kaiko-S" } })
        {
            Assert.Contains("unverified", Print(unverified));
            Assert.DoesNotContain("nanopath", Print(unverified));
        }

        // An encoder that is already registered becomes verified when the published file gives the same graph.
        registry.Add(weights, "MIT", "tiny", folder => Import(folder) with { SourceSha256 = HashOf("DINOv2-S") });
        Assert.Contains("nanopath", Print(registry.Find("tiny")));
        Assert.DoesNotContain("unverified", Print(registry.Find("tiny")));
    }

    private static string Print(RegisteredEncoder encoder)
    {
        using var output = new StringWriter();
        EncoderVerb.Print(output, encoder);
        return output.ToString();
    }

    private static string HashOf(string? model) => model is null ? new string('0', 64) : EncoderCatalogue.Find(model)!.WeightsSha256!;

    private static EncoderWeights Describe(string? like, string? fileOf, string name = "model.safetensors") =>
        new() { Like = like, Files = [new WeightsFile(name, 1, HashOf(fileOf)), new WeightsFile("config.json", 1, HashOf(null))] };
}
