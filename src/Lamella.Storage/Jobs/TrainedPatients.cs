using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Names the patients on whom a finished model was trained, by pseudonyms: no test of the model includes them.</summary>
/// <param name="NameKeys">Keys of the pseudonyms, one for each cohort of the hospital.</param>
/// <param name="Names">The pseudonyms, from <see cref="PatientPseudonym"/>.</param>
internal sealed record TrainedPatients(ImmutableArray<byte[]> NameKeys, ImmutableHashSet<string> Names)
{
    /// <summary>Gets the signatures of their slides, as far as rosters record them; null for none.</summary>
    [JsonInclude]
    internal ImmutableHashSet<string>? Slides { get; init; }

    /// <summary>Gets all patients of the study that is being updated; null if the hospital had none in such a study.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal EarlierPatients? Earlier { get; init; }

    /// <summary>Gets the ids of those who withdrew consent before the study's first approval, and are in none of its counts.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableArray<string>? Withdrawn { get; init; }

    public bool Contains(string patient) => NameKeys.Any(key => Names.Contains(PatientPseudonym.Of(key, patient)));
}
