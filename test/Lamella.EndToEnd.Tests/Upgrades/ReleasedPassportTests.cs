using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>The passports of every release predict as they did, and can be validated under today's recipe.</summary>
public sealed class ReleasedPassportTests
{
    [Theory]
    [MemberData(nameof(ReleaseFolders.WithPassports), MemberType = typeof(ReleaseFolders))]
    [Trait("Tier", "long")]
    public async Task Every_passport_agrees_with_the_onnx_file_that_its_release_wrote(string release)
    {
        using var folders = new ReleaseFolders(release);
        var passports = Directory.GetFiles(folders.PathOf(), PassportFolder.Facts, SearchOption.AllDirectories);

        Assert.NotEmpty(passports);
        foreach (var folder in passports.Select(Path.GetDirectoryName))
        {
            var hasOnnx = File.Exists(Path.Combine(folder!, PassportFolder.Onnx));
            Assert.Equal(hasOnnx, (await DoAsync("passport", "check", folder!)).Contains("gives the same results"));
        }
    }

    /// <param name="predicted">What release 0.6.0 predicted with the model.</param>
    [Theory]
    [InlineData("fetched", "passports/fetched.csv")]
    [InlineData("simulated", "passports/simulated.csv")]
    [InlineData("passports/tune", "passports/tune/predicted.csv")]
    [InlineData("passports/cyclic", "passports/cyclic/predicted.csv")]
    [InlineData("passports/smallestGroup", "passports/smallestGroup/predicted.csv")]
    [InlineData("passports/folds", "passports/folds/predicted.csv")]
    [InlineData("passports/reusable", "passports/reusable/predicted.csv")]
    public async Task A_retired_model_predicts_the_same_values_and_is_validated_under_masks(string model, string predicted)
    {
        using var folders = new ReleaseFolders("e4f5d29d");
        var trained = PassportFolder.Open(ResultsPassport.Find(folders.PathOf(model))).ReadProtocol();
        string[] patients = trained.Inputs.Bags is null ? ["--map", folders.PathOf("passports", "north.map.yaml")]
            : ["--bags", folders.PathOf("store")];

        await DoAsync(["predict", folders.PathOf(model), .. patients, "--out", folders.PathOf("now"), LamellaCommand.Unconfined]);
        await DoAsync("study", "evaluate", folders.PathOf(model), "--sites", "elm", "fir", "oak", "--out", folders.PathOf("test.yaml"));

        Assert.True(trained.IsRetired);
        ReleaseFolders.AssertSamePredictions(folders.PathOf(predicted), folders.PathOf("now", ModelJob.Predictions), column: 1);
        Assert.False(ProtocolReader.ReadOrThrow(folders.PathOf("test.yaml")).IsRetired);
    }

    [Fact]
    public async Task A_retired_model_is_validated_on_a_table()
    {
        using var folders = new ReleaseFolders("e4f5d29d");

        var output = await DoAsync("validate", folders.PathOf("passports", "tune"), "--table", folders.PathOf("south.csv"), "--yes",
            "--out", folders.PathOf("validation"), LamellaCommand.Unconfined);

        Assert.Contains("Over all 60 patients", output);
    }

    [Theory]
    [InlineData("keepLocal", "Each hospital has layers of its own")]
    [InlineData("harmonised", "Harmonised inputs depend on the outcomes")]
    public async Task Results_without_a_passport_keep_their_reason_and_are_compared(string key, string reason)
    {
        using var folders = new ReleaseFolders("e4f5d29d");

        var (_, _, errors) = await LamellaCommand.RunAsync("passport", "check", folders.PathOf("passports", key));

        Assert.Contains(reason, errors);
        Assert.Contains(key, await DoAsync("compare", folders.PathOf("passports", key), folders.PathOf("passports", "tune")));
    }
}
