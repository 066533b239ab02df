namespace Lamella.EndToEnd.Tests;

/// <summary>A coordinator that publishes another model than the approved study's.</summary>
public class HostileModelTests
{
    [Theory]
    [InlineData(17, ErrorCodes.ManifestMismatch)]
    [InlineData(16, ErrorCodes.SafetensorsCorrupt)]
    public async Task A_bigger_model_than_the_studys_or_more_than_a_model_is_not_trained(int hidden, string code)
    {
        using var site = new WorkerSite();
        var protocol = site.Study.Protocol;
        var shape = ModelShape.Create(HeadPresets.Create("mlp", new HeadOptions { Hidden = [hidden], Dropout = 0.3 }), protocol.Inputs,
            protocol.Task, CovariateLayout.Columns(protocol).Length);
        var path = Path.Combine(site.Home, "published");
        using (var file = File.Create(path))
        {
            Safetensors.Write(file, shape.Manifest, shape.Manifest.InitialWeights(1).AsMemory(0, shape.Manifest.TotalCount));
            if (hidden == 16)
                file.Write(new byte[64]);
        }

        var folder = new SiteFolder(site.Home);
        await using var executor = site.Open();
        using var work = site.WorkOf(executor);
        var order = site.Order with { ModelSha256 = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path))) };
        await Assert.ThrowsCodeAsync(code, () => site.TrainAsync(work, order, path), "The published model");
        Assert.False(Directory.EnumerateFiles(folder.Jobs, "update*", SearchOption.AllDirectories).Any());
    }
}
