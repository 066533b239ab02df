namespace Lamella.Worker;

/// <summary>The test patients of a seed with the federated model's scores. It never leaves the site.</summary>
/// <param name="Federated">The scores, [patients x outputs].</param>
internal sealed record TestedPatients(ImmutableArray<string> Patients, float[] Federated);
