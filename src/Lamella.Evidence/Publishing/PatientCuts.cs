namespace Lamella.Evidence;

/// <summary>Cuts ordered patients into parts of at least the smallest cell. A cut is the number of patients before it.</summary>
internal sealed class PatientCuts(int patients, int smallestCell)
{
    private readonly SortedSet<int> cuts = [0, patients];

    public bool Contains(int cut) => cuts.Contains(cut);

    /// <returns>Whether there is such a cut now.</returns>
    public bool TryAdd(int cut)
    {
        if (cuts.GetViewBetween(cut - smallestCell + 1, cut + smallestCell - 1).Count == 0)
            cuts.Add(cut);
        return cuts.Contains(cut);
    }

    public IEnumerable<(int From, int To)> ListParts() => cuts.Zip(cuts.Skip(1));
}
