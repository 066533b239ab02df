namespace Lamella.Evidence.Tests;

/// <summary>A model's passport: what it says, and that it cannot be changed unnoticed.</summary>
public sealed class PassportTests : FolderTests
{
    [Fact]
    public void It_says_who_trained_and_how_well_the_model_did()
    {
        var (example, passport) = Write();
        var facts = passport.Passport;
        Assert.Equal((example.Study, "fedavg", 42ul, "Four rivers"),
            (facts.ProtocolSha256, facts.Strategy, facts.Seed, facts.Federation));
        Assert.Equal(example.Ledger.State.Head, facts.Ledger);
        Assert.Equal(["north", "port", "river"], facts.Rounds[0].Patients.Keys);
        Assert.Equal(0.80, facts.Results.Single(r => r.Scope == "site:north" && r.Name == MetricNames.Auc).Value!.Value, 12);
        Assert.NotEmpty(facts.Limits);
        Assert.Equal(ProtocolEncoding.Encode(example.Protocol), ProtocolEncoding.Encode(passport.ReadProtocol()));
        Assert.NotNull(passport.ReadOnnx());
        Assert.False(passport.ProvesIdentity);
    }

    [Fact]
    public void One_changed_byte_of_any_file_is_refused()
    {
        Write();
        foreach (var file in Directory.EnumerateFiles(PathOf("model")))
        {
            var bytes = File.ReadAllBytes(file);
            foreach (var at in new[] { 0, bytes.Length / 3, bytes.Length / 2, bytes.Length - 1 })
            {
                bytes[at] ^= 1;
                File.WriteAllBytes(file, bytes);
                Assert.Equal(ErrorCodes.PassportInvalid, Assert.Throws<LamellaException>(() => PassportFolder.Open(PathOf("model"))).Code);
                bytes[at] ^= 1;
            }

            File.WriteAllBytes(file, bytes);
            PassportFolder.Open(PathOf("model"));
        }

        File.Delete(PathOf("model", PassportFolder.Onnx));
        Assert.Equal(ErrorCodes.PassportInvalid, Assert.Throws<LamellaException>(() => PassportFolder.Open(PathOf("model"))).Code);
    }

    [Fact]
    public void A_signature_with_the_line_ends_of_Windows_is_valid_but_a_converted_passport_is_not()
    {
        Write();
        var signature = PathOf("model", "signature.json");
        File.WriteAllText(signature, File.ReadAllText(signature).ReplaceLineEndings("\r\n"));
        PassportFolder.Open(PathOf("model"));

        var facts = PathOf("model", PassportFolder.Facts);
        File.WriteAllText(facts, File.ReadAllText(facts).ReplaceLineEndings("\r\n"));
        Assert.ThrowsCode(ErrorCodes.PassportInvalid, () => PassportFolder.Open(PathOf("model")));
    }

    [Theory]
    [InlineData("simulated:anybody", true)]
    [InlineData("the key of a real coordinator", false)]
    public void A_signature_that_anybody_can_make_does_not_pass_for_a_real_key(string key, bool isAccepted)
    {
        Write();
        var file = PathOf("model", "signature.json");
        var signed = JsonSerializer.Deserialize<PassportSignature>(File.ReadAllText(file), JsonSerializerOptions.Web)!;
        var forged = HMACSHA256.HashData(Encoding.UTF8.GetBytes(key), SHA256.HashData(File.ReadAllBytes(PathOf("model", "passport.json"))));
        File.WriteAllText(file,
            File.ReadAllText(file).Replace(signed.PublicKey, key).Replace(signed.Signature, Convert.ToBase64String(forged)));

        if (isAccepted)
            Assert.False(PassportFolder.Open(PathOf("model")).ProvesIdentity);
        else
            Assert.ThrowsCode(ErrorCodes.PassportInvalid, () => PassportFolder.Open(PathOf("model")));
    }

    [Theory]
    [InlineData(true, "repeat 'simulate'")]
    [InlineData(false, "'passport'")]
    public void A_folder_without_a_model_is_refused_with_a_way_to_get_one(bool isSimulated, string remedy)
    {
        if (isSimulated)
            File.WriteAllText(PathOf(ResultsFile.ResultsName), "{}");

        Assert.Contains(remedy, Assert.ThrowsCode(ErrorCodes.FileMissing, () => PassportFolder.Open(ResultsPassport.Find(Folder))).Remedy);
    }

    private (DeployedExample Example, PassportFolder Passport) Write()
    {
        var example = new DeployedExample().Score([DeployedExample.North, DeployedExample.Port, DeployedExample.River]);
        var manifest = UpdateLayout.ShapeOf(example.Protocol).Manifest;
        Stream Open(string sha256)
        {
            var file = new MemoryStream();
            Safetensors.Write(file, manifest, manifest.InitialWeights(1));
            file.Position = 0;
            return file;
        }

        return (example, DeployedStudy.WritePassport(example.Ledger.Entries, example.Study, model: null, Open, SimulatedSignatures.SignerOf("hub"),
            SimulatedSignatures.Scheme, PathOf("model"))!);
    }
}
