using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// The result of an attack on a hospital's updates, tried at the hospital on its own patients. Other attacks may find more.
/// </summary>
/// <param name="Rebuilt">Patients whose whole row was reconstructed.</param>
/// <param name="Patients">Training patients.</param>
internal readonly record struct UpdateLeak(int Rebuilt, int Patients)
{
    /// <summary>Gets the result as a sentence.</summary>
    [JsonIgnore]
    public string Description => this == NotTried
        ? "The trial attack on this hospital's updates was not tried."
        : $"A trial attack on this hospital's updates reconstructed the data of {Rebuilt} of {Patients} patients, "
            + "counted over the training sets that it tried.";

    internal static UpdateLeak NotTried => new(Rebuilt: 0, Patients: 0);
}
