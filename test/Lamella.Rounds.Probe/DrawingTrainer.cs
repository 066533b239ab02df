namespace Lamella.Rounds.Probe;

/// <summary>
/// Draws its update instead of loading the tensor engine. The draw depends on site and model, so that any wrong step changes the end.
/// </summary>
internal sealed class DrawingTrainer(ParameterManifest manifest, SiteId site, string folder, int samples) : ITrainer
{
    public (UpdateMade Update, string Path) Train(RoundOrder order, Stream model)
    {
        var random = new RandomStream(1, site.Value, order.ModelSha256, 0);
        float[] delta = [.. Enumerable.Range(0, manifest.TotalCount).Select(_ => (float)(1 + random.NextDouble()))];
        using var file = new MemoryStream();
        Safetensors.Write(file, manifest, [(UpdateLayout.Delta, (ReadOnlyMemory<float>)delta)]);
        var update = Convert.ToHexStringLower(SHA256.HashData(file.ToArray()));
        var path = Path.Combine(folder, update);
        DurableFile.Replace(path, file.WriteTo);
        return (new UpdateMade(update, file.Length, samples, order.Round - 1, 1, 0.5, null, 0, 0), path);
    }

    public void Dispose()
    {
    }
}
