using System.Numerics.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// Measures how well approximate features keep the differences between tiles: cos(a - m, e - m), where m is the mean of the exact
/// features e. The plain cosine hides a loss, because all tiles share most of their features.
/// </summary>
/// <remarks>
/// Each hospital's trial compares 32 of its own tiles, and stops below an average of 0.9. With fewer than three slides in all,
/// the figure is only shown. A store that already has three bags is not compared again.
/// </remarks>
internal static class CentredCosine
{
    /// <summary>Calculates the mean over tiles; null if the exact features of all tiles are equal.</summary>
    public static double? Mean(IReadOnlyList<float[]> approximate, IReadOnlyList<float[]> exact)
    {
        if (exact.All(features => features.SequenceEqual(exact[0])))
            return null;
        var mean = Enumerable.Range(0, exact[0].Length).Select(i => exact.Average(features => features[i])).ToArray();
        var sum = 0.0;
        for (var tile = 0; tile < exact.Count; tile++)
        {
            var cosine = TensorPrimitives.CosineSimilarity(Subtract(approximate[tile], mean), Subtract(exact[tile], mean));

            // Features that equal the mean have no direction.
            sum += float.IsFinite(cosine) ? cosine : 0;
        }

        return sum / exact.Count;
    }

    private static float[] Subtract(float[] features, float[] mean)
    {
        var centred = new float[features.Length];
        TensorPrimitives.Subtract(features, mean, centred);
        return centred;
    }
}
