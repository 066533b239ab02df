namespace Lamella.Worker;

/// <summary>Reads the weights of a study's model.</summary>
internal static class ModelFile
{
    /// <param name="isShared">Whether it is a federated one, without the weights that sites keep; these are then the initial ones.</param>
    /// <param name="seed">The seed of its training.</param>
    /// <exception cref="LamellaException">The file has another model.</exception>
    public static float[] Read(ModelShape shape, string path, bool isShared, ulong seed)
    {
        using var file = File.OpenRead(path);
        var weights = Safetensors.Read(file, isShared ? shape.Finished.Shared() : shape.Finished, path);
        return [.. weights, .. shape.Finished.InitialWeights(seed)[weights.Length..]];
    }
}
