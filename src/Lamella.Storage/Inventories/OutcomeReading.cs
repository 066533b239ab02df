namespace Lamella.Storage;

/// <summary>Says how a study reads its outcome, in the words of the tables.</summary>
/// <param name="Source">The columns, as a phrase.</param>
/// <param name="Patients">The class of each patient, and her cell. Those whose outcome is a number are not listed.</param>
internal sealed record OutcomeReading(string Source, ImmutableArray<(string Class, string Cell)> Patients)
{
    /// <summary>The names of the classes.</summary>
    public const string Event = "Event", Censored = "Censored", Positive = "Positive", Negative = "Negative", Classes = "Classes",
        Excluded = "No outcome, and so excluded";

    private const int MaxCells = 12, MaxLength = 40;

    private static readonly string[] Order = [Event, Censored, Positive, Negative, Classes, Excluded];

    public IEnumerable<string> ListLines()
    {
        yield return $"The outcome is read from {Source}.";
        foreach (var same in Patients.GroupBy(patient => patient.Class, patient => patient.Cell).OrderBy(one => Order.IndexOf(one.Key)))
        {
            var cells = same.Order(StringComparer.Ordinal).GroupBy(CodeNormaliser.KeyOf).OrderByDescending(one => one.Count()).ToList();
            var shown = cells.Take(MaxCells).Select(spellings => $"{Shorten(spellings.First())} ({spellings.Count():N0})");
            yield return $"{same.Key}: {string.Join(", ", shown)}{(cells.Count > MaxCells ? ", and others" : "")}";
        }
    }

    /// <summary>Gets the reading of a draft that cannot tell yet which class is positive.</summary>
    public OutcomeReading WithoutSides() => this with
    {
        Patients = [.. Patients.Select(patient => patient.Class == Excluded ? patient : (Classes, patient.Cell))],
    };

    private static string Shorten(string cell) => cell.Length > MaxLength ? cell[..MaxLength] + "..." : cell;
}
