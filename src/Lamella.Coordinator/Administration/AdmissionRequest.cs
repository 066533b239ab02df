namespace Lamella.Coordinator;

/// <summary>Admits a site that has joined.</summary>
/// <param name="Words">The six words that the site's people read out.</param>
internal sealed record AdmissionRequest(string Site, string Words);
