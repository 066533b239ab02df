using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>The patients of each hospital. Lists have an entry for each hospital, by its id. A withheld count is null.</summary>
internal sealed record HospitalPatients
{
    /// <summary>Gets the patients of all hospitals; null between real hospitals.</summary>
    public int? All { get; init; }

    /// <summary>Gets whether that number lacks a few patients whom no other hospital hides.</summary>
    public bool IsLowerLimit { get; init; }

    /// <summary>Gets the training patients of all hospitals; null where every patient is tested.</summary>
    public int? Training { get; init; }

    /// <summary>Gets the test patients of all hospitals; null where every patient is tested.</summary>
    public int? Test { get; init; }

    /// <summary>Gets the number of hospitals that reported no patients.</summary>
    public int SilentHospitals { get; init; }

    public ImmutableArray<HospitalColumn> Columns { get; init; } = [];

    public ImmutableArray<DataNote> Notes { get; init; } = [];
}

/// <summary>A count at each hospital. Two columns with one head count the training and the test patients.</summary>
/// <param name="Total">Null if the table has none.</param>
internal sealed record HospitalColumn(string Head, CountedPatients Counted, ImmutableArray<int?> Counts, int? Total = null);

internal enum CountedPatients
{
    /// <summary>All rows of the tables.</summary>
    Found,

    Excluded,

    /// <summary>The analysed patients, also those of a test set.</summary>
    Whole,

    /// <summary>Those who trained, validated or were tested.</summary>
    Part,

    Outcome,
}

/// <summary>What a reader should know about a hospital's data, such as which rows were skipped.</summary>
internal sealed partial record DataNote(SiteId Site, string Text)
{
    public bool HasNumber() => Number().IsMatch(Text);

    public bool CountsSelection() => Selected().IsMatch(Text);

    public bool CountsFew(int smallestCell) =>
        Number().Matches(Text).Any(number => int.TryParse(number.Value, out var count) && ShownCount.IsSmall(count, smallestCell));

    [GeneratedRegex(@"\b\d+\b")]
    private static partial Regex Number();

    [GeneratedRegex(@"^\d+ of \d+ patients")]
    private static partial Regex Selected();
}
