using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>Reads weights that another program wrote: the tensors of a model, in any order.</summary>
internal static class PublishedWeights
{
    /// <exception cref="LamellaException">
    /// The file has other tensors than the model (<see cref="ErrorCodes.ManifestMismatch"/>), or is corrupt.
    /// </exception>
    /// <returns>Flat array [manifest.TotalCount].</returns>
    public static float[] Read(Stream stream, ParameterManifest manifest, string what)
    {
        var header = Safetensors.ReadHeader(stream, what);
        var (due, found) = (Describe(manifest).ToList(), header.Tensors.Select(t => Describe(t.Name, t.Dtype, t.Shape)).ToList());
        if (due.Except(found).ToList() is { Count: > 0 } missing)
            throw Mismatch($"it has no {string.Join(", ", missing)}");
        if (found.Except(due).ToList() is { Count: > 0 } unknown)
            throw Mismatch($"the model has no {string.Join(", ", unknown)}");
        var weights = new float[manifest.TotalCount];
        for (var i = 0; i < manifest.Parameters.Length; i++)
        {
            var parameter = manifest.Parameters[i];
            stream.Position = header.DataStart + header.Tensors.First(t => t.Name == parameter.Name).Begin;
            stream.ReadExactly(MemoryMarshal.AsBytes(weights.AsSpan(manifest.Offsets[i], parameter.Count)));
        }

        Safetensors.RequireFinite(weights, manifest, what);
        return weights;

        LamellaException Mismatch(string reason) => new(ErrorCodes.ManifestMismatch, $"{what} does not match the model: {reason}.",
            $"Name and shape the tensors like this: {string.Join(", ", due)}.");
    }

    /// <summary>Gets name, type and shape of each tensor of a model, such as <c>head.weight F32[1,3]</c>.</summary>
    public static IEnumerable<string> Describe(ParameterManifest manifest) =>
        manifest.Parameters.Select(p => Describe(p.Name, "F32", p.Shape));

    private static string Describe<T>(string name, string type, ImmutableArray<T> shape) => $"{name} {type}[{string.Join(',', shape)}]";
}
