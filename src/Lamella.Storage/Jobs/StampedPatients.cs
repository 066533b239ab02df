namespace Lamella.Storage;

/// <summary>
/// Names a hospital's patients in the totals of a group, so that the site can count how two totals differ without seeing a patient. A
/// stamp is a keyed hash of one patient's id and one of her values.
/// </summary>
/// <param name="Names">The pseudonyms of the included patients.</param>
/// <param name="Stamps">For each variable or column, a stamp for each of these patients.</param>
/// <param name="Excluded">The stamp of the reason for each patient whom only the flow counts, by pseudonym.</param>
internal sealed record StampedPatients(
    PatientGroup Group, ImmutableArray<string> Names, ImmutableDictionary<string, int[]> Stamps, ImmutableDictionary<string, int> Excluded)
{
    /// <summary>Adds the patients of another group of the same study.</summary>
    public StampedPatients Add(StampedPatients other) => this with
    {
        Names = Names.AddRange(other.Names),
        Stamps = Stamps.ToImmutableDictionary(own => own.Key, own => own.Value.Concat(other.Stamps[own.Key]).ToArray()),
        Excluded = Excluded.SetItems(other.Excluded),
    };

    /// <summary>
    /// Counts the patients by whom two totals differ: first those in only one of them, and then these together with the changes in the
    /// flow, and in each value that both read. Many changes in one column do not hide a single change in another.
    /// </summary>
    public IEnumerable<int> CountDifferences(StampedPatients other)
    {
        var shared = Names.Index().Join(other.Names.Index(), own => own.Item, theirs => theirs.Item,
            (own, theirs) => (Here: own.Index, There: theirs.Index)).ToList();
        var moved = Names.ToHashSet();
        moved.SymmetricExceptWith(other.Names);
        yield return moved.Count;

        var reasons = Excluded.Select(patient => (Name: patient.Key, patient.Value)).ToHashSet();
        reasons.SymmetricExceptWith(other.Excluded.Select(patient => (patient.Key, patient.Value)));
        yield return moved.Union(reasons.Select(patient => patient.Name)).Count();

        foreach (var (source, stamps) in Stamps)
        {
            if (other.Stamps.TryGetValue(source, out var otherStamps))
                yield return moved.Count + shared.Count(place => stamps[place.Here] != otherStamps[place.There]);
        }
    }
}
