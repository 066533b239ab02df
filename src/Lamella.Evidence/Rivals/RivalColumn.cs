using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>A column of a pilot's table with which its model is compared. It stays with the results, because it names patients.</summary>
/// <param name="IsLater">Whether it was named after a result on this outcome had been seen.</param>
/// <param name="Values">Each patient's number, or the place of her code on its scale. Of several classes, it is the predicted one.</param>
internal sealed record RivalColumn(string Name, bool IsLater, ImmutableSortedDictionary<string, double> Values)
{
    /// <summary>Gets the value of each code, by <see cref="CodeNormaliser.KeyOf"/>; null for numbers and classes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableSortedDictionary<string, double>? Codes { get; init; }

    public static string FileOf(string results) => Path.Combine(results, "state", "rival.json");

    /// <summary>Gets the file with the values of a cohort's patients. A cohort whose table lacks the column has none.</summary>
    public static string FileOf(string results, SiteId cohort) => Path.Combine(CohortPredictions.FolderOf(results, cohort), "rival.json");

    /// <summary>Gets the key of a patient whose id another hospital uses too. Any other has her id as the key.</summary>
    public static string KeyOf(SiteId site, string id) => $"{site}\n{id}";

    /// <returns>Null if the results have none.</returns>
    public static RivalColumn? Read(string results) => JsonFile.Read<RivalColumn>(FileOf(results));

    /// <returns>Null if the patient has no value.</returns>
    public double? Find(SiteId site, string id) =>
        Values.TryGetValue(KeyOf(site, id), out var value) || Values.TryGetValue(id, out value) ? value : null;
}

/// <summary>How a study's model compares with a rival column, on the tested patients who have a value in it.</summary>
/// <param name="IsLater">Whether the column was named after a result on this outcome had been seen.</param>
internal sealed record RivalFindings(string Column, bool IsLater)
{
    /// <summary>Gets the compared patients; 0 if their number is withheld.</summary>
    public int Patients { get; init; }

    /// <summary>Gets whether these are the external patients. Otherwise they are the training patients.</summary>
    public bool IsExternal { get; init; }

    /// <summary>Gets the difference among the training patients, beside one among external patients; otherwise null.</summary>
    public MeanInterval? DifferenceInTraining { get; init; }

    /// <summary>Gets whether lower values of the column go with the positive class, the event, or a higher number.</summary>
    public bool IsReversed { get; init; }

    /// <summary>Gets the model's figure on these patients; null if they are too few.</summary>
    public double? OfModel { get; init; }

    /// <summary>Gets the model's figure minus that of the column; null if the patients are too few.</summary>
    public MeanInterval? Difference { get; init; }

    /// <summary>Gets the coefficient of one standard deviation of the slide score beside the column; null if it was not fitted.</summary>
    public MeanInterval? SlideCoefficient { get; init; }
}
