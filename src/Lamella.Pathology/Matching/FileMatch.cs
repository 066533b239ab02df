namespace Lamella.Pathology;

/// <summary>What a table says about one file.</summary>
/// <param name="Link">Its patient; null if it has none, or several could own it.</param>
internal sealed record FileMatch(SlideMatch? Link)
{
    public static FileMatch None { get; } = new(Link: null);

    /// <summary>Gets the links of the patients who could own it, if these are several.</summary>
    public ImmutableArray<SlideMatch> Claims { get; init; } = [];

    public ImmutableArray<string> Rivals => [.. Claims.Select(claim => claim.Patient).Order(StringComparer.Ordinal)];

    /// <summary>Gets whether a person has given it to no patient.</summary>
    public bool IsDisowned { get; init; }

    /// <summary>Gets the match of the only patient among some links, or else their rivalry.</summary>
    public static FileMatch Of(IEnumerable<SlideMatch> links)
    {
        var distinct = links.DistinctBy(link => link.Patient).ToList();
        if (distinct.Count <= 1)
            return new FileMatch(distinct.FirstOrDefault());
        return None with { Claims = [.. distinct] };
    }

    /// <summary>Describes a file that is a slide or a bag by this match.</summary>
    public FoundFile Describe(string path)
    {
        var file = new FoundFile(path) { Rivals = Rivals };
        if (Link is not null)
            return file with { Patient = Link.Patient, Cell = Link.Cell };
        if (IsDisowned)
            return file with { Reason = InventoryReasons.NoOwner };
        return file with { Reason = Claims.IsEmpty ? InventoryReasons.NoRow : InventoryReasons.TwoOwners };
    }
}
