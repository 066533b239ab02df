namespace Lamella.Worker;

/// <summary>Reads the weights of a study's model.</summary>
internal static class ModelFile
{
    /// <exception cref="LamellaException">The file has another model.</exception>
    public static float[] Read(ModelShape shape, string path)
    {
        using var file = File.OpenRead(path);
        return Safetensors.Read(file, shape.Finished, path);
    }
}
