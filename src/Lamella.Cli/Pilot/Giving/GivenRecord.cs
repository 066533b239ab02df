namespace Lamella.Cli;

/// <summary>What the models that a project has trained for outsiders have spent of each patient. It stays in the project.</summary>
internal sealed record GivenRecord
{
    /// <summary>The epsilon that all of them may spend of one patient together, as in a hospital's starting policy.</summary>
    public const double Budget = 10;

    private const string FileName = "give-away.json";

    public ImmutableList<GivenEntry> Models { get; init; } = [];

    /// <exception cref="LamellaException">It is damaged.</exception>
    public static GivenRecord Read(PilotProject project) =>
        JsonFile.Read<GivenRecord>(Path.Combine(project.Root, FileName), JsonSerializerOptions.Web) ?? new GivenRecord();

    /// <summary>Adds a model, or replaces the one with the same secret.</summary>
    public static void Save(PilotProject project, GivenEntry entry)
    {
        var others = Read(project).Models.RemoveAll(model => model.Secret.SequenceEqual(entry.Secret));
        JsonFile.Replace(Path.Combine(project.Root, FileName), new GivenRecord { Models = others.Add(entry) }, JsonSerializerOptions.Web);
    }

    /// <summary>Gets the highest epsilon, in tenths, that a further model of some patients can have.</summary>
    public double FindLeft(IEnumerable<string> patients)
    {
        var spent = patients.Max(patient => Models.Where(model => model.Patients.Contains(patient)).Sum(model => GetCost(model.Epsilon)));
        var left = PrivacyAccountant.GetEpsilon(Math.Max(0, GetCost(Budget) - spent), PrivacySpec.Delta);

        // The margin keeps an exact tenth from being rounded down.
        return Math.Floor((10 * left) + 1e-6) / 10;
    }

    private static double GetCost(double epsilon) => PrivacyAccountant.GetCost(epsilon, PrivacySpec.Delta);
}

/// <summary>One model for outsiders.</summary>
/// <param name="Subject">The hash of its study's protocol and data.</param>
/// <param name="Program">The build that drew its noise. Another one could compute other sums, which the same noise would not hide.</param>
/// <param name="Secret">The source of its noise. With it, a stopped or deleted model is trained again at no further cost.</param>
/// <param name="Patients">The ids of those who trained it.</param>
internal sealed record GivenEntry(string Subject, string Program, double Epsilon, byte[] Secret, ImmutableSortedSet<string> Patients)
{
    /// <summary>Gets the hash of its passport; null before that was written.</summary>
    public string? Passport { get; init; }

    /// <summary>Gets its cross-validated figure; null if the patients give none.</summary>
    public double? Figure { get; init; }

    /// <summary>Gets the study's predictors that it does not read.</summary>
    public ImmutableArray<string> LeftOut { get; init; } = [];
}
