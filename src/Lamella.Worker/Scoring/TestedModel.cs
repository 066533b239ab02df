namespace Lamella.Worker;

/// <summary>A model's scores of a site's test patients.</summary>
/// <param name="Sha256">Hash of the model.</param>
/// <param name="Patients">The patients, in order of their ids.</param>
internal sealed record TestedModel(string Sha256, SeedScores Patients);
