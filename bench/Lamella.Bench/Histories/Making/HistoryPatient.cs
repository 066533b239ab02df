namespace Lamella.Bench;

/// <summary>The hospital that trains, and those of the cohorts.</summary>
internal enum HistoryHospital
{
    Home,
    Graz,
    Porto,
}

/// <summary>The real changes of the training table. Each concerns a patient of its own, who meets all criteria.</summary>
[Flags]
internal enum TableChanges
{
    None = 0,
    Response = 1,
    Relapse = 2,
    Months = 4,
    Size = 8,
    RemovedPatient = 16,
    AddedPatient = 32,
}

/// <summary>A made-up patient. All histories have the same ones, so that they can share fresh projects.</summary>
/// <param name="Slide">The number of her slide among those of all hospitals.</param>
internal sealed record HistoryPatient(string Id, int Slide)
{
    public const string EventColumn = "Status (1=dead, 0=alive)";
    public const string Header = $"patient,consent,age,size,response,relapse,survival_months,\"{EventColumn}\"";

    /// <summary>The patients of a hospital. The criteria and changes leave at least the 20 that an adjustment needs.</summary>
    private const int Count = 24;

    /// <summary>A hospital's slides, with that of an added patient. It is even, since every other painted slide has a lesion.</summary>
    public const int SlidesPerHospital = Count + 2;

    public bool HasLesion => Slide % 2 == 1;

    public string Row => $"{Id},{Spell(Consents)},{Age},{Size},{Spell(Responds)},{Spell(Relapses)},{Months},{(HasDied ? 1 : 0)}";

    private bool Consents { get; init; }

    private int Age { get; init; }

    private int Size { get; init; }

    private bool Responds { get; init; }

    private bool Relapses { get; init; }

    private int Months { get; init; }

    private bool HasDied { get; init; }

    public static string Spell(bool value) => value ? "yes" : "no";

    /// <summary>Gets the one id that no other hospital has, by which a judge knows a cohort's files.</summary>
    public static string MarkOf(HistoryHospital hospital) => $"C{900 + (int)hospital}";

    public static List<HistoryPatient> List(HistoryHospital hospital, TableChanges changes = TableChanges.None)
    {
        var patients = Enumerable.Range(1, Count).Select(number => Create(hospital, number)).ToList();
        if (changes.HasFlag(TableChanges.Response))
            patients[0] = patients[0] with { Responds = !patients[0].Responds };
        if (changes.HasFlag(TableChanges.Relapse))
            patients[1] = patients[1] with { Relapses = !patients[1].Relapses };
        if (changes.HasFlag(TableChanges.Months))
            patients[2] = patients[2] with { Months = patients[2].Months + 30 };
        if (changes.HasFlag(TableChanges.Size))
            patients[3] = patients[3] with { Size = patients[3].Size + 3 };
        if (changes.HasFlag(TableChanges.RemovedPatient))
            patients.RemoveAt(12);
        if (changes.HasFlag(TableChanges.AddedPatient))
            patients.Add(Create(hospital, Count + 1));
        return patients;
    }

    /// <summary>All outcomes mostly follow the lesion, because a model that is far worse than guessing stops a validation.</summary>
    private static HistoryPatient Create(HistoryHospital hospital, int number)
    {
        var patient = new HistoryPatient(NameOf(hospital, number), Slide: ((int)hospital * SlidesPerHospital) + number);
        var chance = new UntidyChance((ulong)patient.Slide, "history patient");
        return patient with
        {
            Consents = number is not (5 or 6),
            Age = number switch { 9 => 35, 10 => 84, _ => chance.Between(42, 76) },
            Size = chance.Between(8, 45),
            Responds = patient.HasLesion ^ (number is 15 or 16),
            Relapses = patient.HasLesion ^ (number is 19 or 20),
            Months = chance.Between(4, 40) + (patient.HasLesion ? 0 : 25),
            HasDied = patient.HasLesion || number % 4 == 0,
        };
    }

    private static string NameOf(HistoryHospital hospital, int number)
    {
        if (hospital == HistoryHospital.Home)
            return $"H{number:000}";
        return number == Count ? MarkOf(hospital) : $"C{number:000}";
    }
}
