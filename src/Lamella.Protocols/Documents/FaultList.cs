namespace Lamella.Protocols;

/// <summary>Collects faults, so that a file is judged as a whole.</summary>
internal sealed class FaultList
{
    private readonly List<ProtocolFault> faults = [];

    /// <summary>Number of faults so far.</summary>
    public int Count => faults.Count;

    /// <summary>Gets whether the file records a finished study, which may have retired keys.</summary>
    public bool AcceptsRetired { get; init; }

    public void Add(int line, string path, string problem, string allowed) => faults.Add(new ProtocolFault(line, path, problem, allowed));

    public void Add(DocumentNode node, string path, string problem, string allowed) => Add(node.Line, path, problem, allowed);

    /// <summary>Adds the fault that a key or value is retired, unless the file may have it.</summary>
    public void AddRetired(DocumentNode node, string path, string name, string remedy)
    {
        if (!AcceptsRetired)
            Add(node, path, $"'{name}' is retired.", remedy);
    }

    /// <summary>True when a fault stands in the section <paramref name="path"/> or below it.</summary>
    public bool Touches(string path) => faults.Exists(f => f.Path.StartsWith(path, StringComparison.Ordinal));

    /// <summary>All faults by line, each once.</summary>
    public ImmutableArray<ProtocolFault> Sorted() => [.. faults.Distinct().OrderBy(f => f.Line)];
}
