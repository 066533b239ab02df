namespace Lamella.Bench;

/// <summary>A set of patients that a reader can name without having the model.</summary>
/// <param name="IsNew">Whether they came with the retraining or before it; null for both.</param>
internal sealed record PatientCell(bool? IsNew, string[] Hospitals)
{
    /// <summary>Gets their outcome; null for all analysed patients.</summary>
    public string? Outcome { get; init; }

    /// <summary>Gets the variable that has the <see cref="Level"/>; empty for none.</summary>
    public string Variable { get; init; } = "";

    public string? Level { get; init; }

    public bool Contains(SmallestCell cell)
    {
        var hasOutcome = Outcome is null ? cell.Outcome != AuditedPatient.Excluded : cell.Outcome == Outcome;
        var hasLevel = Level is null || Level.Split('/').Contains(cell.Level);
        var hasPeriod = IsNew is null || cell.IsNew == IsNew;
        return hasOutcome && hasLevel && hasPeriod && Hospitals.Contains(cell.Hospital);
    }

    public override string ToString()
    {
        var period = IsNew switch { true => "new", false => "first", null => "all" };
        return $"{period} patients of {string.Join('+', Hospitals)} [{Outcome}] {Variable} {Level}".TrimEnd();
    }
}

/// <summary>An unknown of the audit: the patients who agree in everything that one table can tell apart.</summary>
internal readonly record struct SmallestCell(bool IsNew, string Hospital, string Outcome, string Level);

/// <summary>What a file says about the number of patients in a cell.</summary>
internal sealed record StatedCount(PatientCell Cell, int Low, int High);
