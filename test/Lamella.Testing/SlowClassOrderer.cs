using Xunit.Sdk;
using Xunit.v3;

namespace Lamella.Testing;

/// <summary>Starts the classes of <c>eng/slow-classes.txt</c> first, so that no long one is left running alone at the end.</summary>
public sealed class SlowClassOrderer : ITestCollectionOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection
    {
        var seconds = File.ReadLines(Path.Combine(SharedData.RepositoryRoot, "eng", "slow-classes.txt")).Select(line => line.Split(' '))
            .ToDictionary(words => words[1], words => int.Parse(words[0], CultureInfo.InvariantCulture));

        // The collection of a class has the class's full name among the words of its own.
        return [.. testCollections.OrderByDescending(c => c.TestCollectionDisplayName.Split(' ').Max(seconds.GetValueOrDefault))];
    }
}
