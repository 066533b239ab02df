namespace Lamella.Site;

/// <summary>Records whose patients are in the exact totals of one group.</summary>
/// <param name="Study">The study's pseudonym, because a purge leaves no file with its hash.</param>
/// <param name="Name">The study's short name.</param>
/// <param name="Patients">This hospital's patients.</param>
/// <param name="Hospitals">All hospitals of the totals.</param>
internal sealed record ExactRelease(
    string Study, string Name, int Attempt, int SmallestCell, StampedPatients Patients, ImmutableArray<CountedHospital> Hospitals)
{
    /// <summary>Gets the model whose tables of outcomes are exact; null while no model has such tables.</summary>
    public string? Model { get; init; }

    /// <summary>Gets whether both belong to the same group in the same attempt of a study.</summary>
    public bool IsSameTally(ExactRelease other) =>
        Study == other.Study && Attempt == other.Attempt && Patients.Group == other.Patients.Group;
}

/// <summary>Contains what the register knows about exact totals.</summary>
/// <param name="Refused">The groups to which the hospital has objected after their vote, and does so in every later attempt.</param>
internal sealed record ExactRecords(ImmutableArray<ExactRelease> Released, ImmutableArray<RefusedGroup> Refused);

/// <param name="Study">The study's pseudonym.</param>
internal sealed record RefusedGroup(string Study, PatientGroup Group);
