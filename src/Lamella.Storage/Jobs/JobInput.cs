namespace Lamella.Storage;

/// <summary>
/// An input file of a job, named <see cref="JobFolder.Model"/>, <see cref="JobFolder.Control"/> or <see cref="JobFolder.Aggregates"/>.
/// </summary>
/// <param name="Sha256">Its hash in the ledger.</param>
internal sealed record JobInput(string Name, string Sha256);
