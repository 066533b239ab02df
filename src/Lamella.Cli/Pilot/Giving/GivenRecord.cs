namespace Lamella.Cli;

/// <summary>A project's models for outsiders, and what they have spent of each patient. It stays in the project.</summary>
internal sealed record GivenRecord(ImmutableList<GivenEntry> Models)
{
    /// <summary>The epsilon that all of them may spend of one patient together, as in a hospital's starting policy.</summary>
    public const double Budget = 10;

    private const string FileName = "give-away.json";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <exception cref="LamellaException">It is damaged.</exception>
    public static GivenRecord Read(PilotProject project) =>
        JsonFile.Read<GivenRecord>(Path.Combine(project.Root, FileName), Json) ?? new GivenRecord([]);

    public void SaveWith(GivenEntry entry, PilotProject project) =>
        JsonFile.Replace(Path.Combine(project.Root, FileName), new GivenRecord(Models.Add(entry)), Json);

    /// <summary>Gets the highest epsilon, in tenths, that a further model of some patients can have.</summary>
    /// <param name="patients">The names of each patient, as <see cref="GivenEntry.ListNames"/> gives them.</param>
    public double FindLeft(IEnumerable<string[]> patients)
    {
        var newestFirst = Models.Reverse().ConvertAll(model => (Cost: GetCost(model.Epsilon), Namesakes: IndexNames(model)));
        var spent = patients.Select(SumCosts).DefaultIfEmpty().Max();
        var left = PrivacyAccountant.GetEpsilon(Math.Max(0, GetCost(Budget) - spent), PrivacySpec.Delta);

        // The margin keeps an exact tenth from being rounded down.
        return Math.Floor((10 * left) + 1e-6) / 10;

        double SumCosts(string[] names)
        {
            var sum = 0.0;
            foreach (var (cost, namesakes) in newestFirst)
            {
                // Her id may have changed between two models, and her slides between two others.
                var earlier = names.SelectMany(name => namesakes[name]).SelectMany(own => own).ToList();
                names = [.. names.Union(earlier)];
                sum += earlier.Count > 0 ? cost : 0;
            }

            return sum;
        }
    }

    private static ILookup<string, string[]> IndexNames(GivenEntry model) =>
        model.ListNames().SelectMany(names => names, (names, name) => (names, name)).ToLookup(pair => pair.name, pair => pair.names);

    private static double GetCost(double epsilon) => PrivacyAccountant.GetCost(epsilon, PrivacySpec.Delta);
}

/// <summary>One model for outsiders.</summary>
/// <param name="Subject">The hash of its study's exact model. Up to 0.7.0, that of the protocol and the data.</param>
/// <param name="Patients">The ids of those who trained it.</param>
internal sealed record GivenEntry(string Subject, double Epsilon, ImmutableSortedSet<string> Patients)
{
    /// <summary>Gets the signatures of each patient's slides; empty up to 0.7.0.</summary>
    public Dictionary<string, string[]> Slides { get; init; } = [];

    /// <summary>Gets the files of its passport, so that it is never trained twice; empty up to 0.7.0.</summary>
    public Dictionary<string, byte[]> Files { get; init; } = [];

    /// <summary>Gets the hash of its passport.</summary>
    public string? Passport { get; init; }

    /// <summary>Gets its cross-validated figure; null if the patients give none.</summary>
    public double? Figure { get; init; }

    /// <summary>Gets the study's predictors that it does not read.</summary>
    public ImmutableArray<string> LeftOut { get; init; } = [];

    /// <summary>Lists what identifies each patient: her id in any spelling, and her slides.</summary>
    public IEnumerable<string[]> ListNames() =>
        Patients.Select(id => Slides.GetValueOrDefault(id, []).Append(PatientIdCheck.KeyOf(id)).ToArray());
}
