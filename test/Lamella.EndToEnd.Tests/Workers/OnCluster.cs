namespace Lamella.EndToEnd.Tests;

/// <summary>Tests on one cluster run alone: some measure the memory of the whole process, and some let the cluster fail.</summary>
[Trait("Shard", "cluster")]
[CollectionDefinition(nameof(OnCluster), DisableParallelization = true)]
public sealed class OnCluster : ICollectionFixture<SlurmCluster>;
