using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>Groups the decisive tiles of each direction into galleries, by Ward's hierarchical clustering of their features.</summary>
internal static class TileClusters
{
    /// <summary>The average size of a gallery: what a pathologist takes in at a glance.</summary>
    private const int TilesPerGallery = 12;

    /// <param name="features">The features of each tile of the key.</param>
    public static List<TileGallery> Group(ImmutableArray<KeyedTile> tiles, IReadOnlyList<float[]> features)
    {
        var scale = new CosineScale(features);
        var rows = features.Select(row => scale.Apply(row)).ToList();
        var galleries = new List<TileGallery>();
        foreach (var kind in new[] { TileKind.For, TileKind.Against })
        {
            var own = Enumerable.Range(0, tiles.Length).Where(tile => tiles[tile].Kind == kind);
            var clusters = own.Select(tile => new Cluster([tile], rows[tile])).ToList();
            var wanted = Math.Max(1, clusters.Count / TilesPerGallery);
            while (clusters.Count > wanted)
                MergeNearest(clusters);
            foreach (var cluster in clusters.OrderByDescending(cluster => cluster.Tiles.Length))
            {
                var typicalFirst = cluster.Tiles.OrderBy(tile => TensorPrimitives.Distance<float>(rows[tile], cluster.Centre));
                var patients = cluster.Tiles.DistinctBy(tile => tiles[tile].Patient).Count();
                galleries.Add(new TileGallery(kind == TileKind.For, [.. typicalFirst], patients));
            }
        }

        return galleries;
    }

    private static void MergeNearest(List<Cluster> clusters)
    {
        var pairs = clusters.SelectMany((first, index) => clusters.Skip(index + 1).Select(second => (First: first, Second: second)));
        var (one, other) = pairs.MinBy(pair => pair.First.GetCostOfMerging(pair.Second));
        clusters.Remove(one);
        clusters.Remove(other);
        var share = (float)other.Tiles.Length / (one.Tiles.Length + other.Tiles.Length);
        clusters.Add(new Cluster([.. one.Tiles, .. other.Tiles], [.. one.Centre.Zip(other.Centre, (a, b) => float.Lerp(a, b, share))]));
    }

    private sealed record Cluster(int[] Tiles, float[] Centre)
    {
        /// <summary>Gets the rise in the sum of squares within clusters: n m / (n + m) times the squared distance of the centres.</summary>
        public double GetCostOfMerging(Cluster other)
        {
            var distance = TensorPrimitives.Distance<float>(Centre, other.Centre);
            return distance * distance * Tiles.Length * other.Tiles.Length / (Tiles.Length + other.Tiles.Length);
        }
    }
}
