using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>Measures how far a round has moved a model. It shows the course of a run whose sites send no loss.</summary>
internal sealed class WeightChanges(IBlobStore blobs)
{
    /// <summary>Gets the Euclidean distance between a round's two models; null if they are large, or no longer stored.</summary>
    public double? Measure(RoundOutcome round) => Read(round.BaseModelSha256) is { } before && Read(round.ModelSha256) is { } after
        ? Math.Sqrt(before.Zip(after, (a, b) => Math.Pow(b - a, 2)).Sum()) : null;

    private float[]? Read(string sha256)
    {
        try
        {
            using var blob = blobs.Contains(sha256) ? blobs.OpenSlices(sha256) : null;
            if (blob is not { Length: <= SmallFiles.MaxFileBytes })
                return null;
            var file = new byte[blob.Length];
            blob.Read(file, 0);
            var start = (int)Safetensors.ReadHeader(new MemoryStream(file), "The model").DataStart;
            return MemoryMarshal.Cast<byte, float>(file.AsSpan(start)).ToArray();
        }
        catch (Exception fault) when (fault is LamellaException or IOException)
        {
            // Training reports a damaged file; a curve only lacks a point.
            return null;
        }
    }
}
