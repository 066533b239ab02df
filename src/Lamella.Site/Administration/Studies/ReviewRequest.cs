namespace Lamella.Site;

/// <summary>Requests the information that an approval depends on.</summary>
/// <param name="Study">The study's hash.</param>
internal sealed record ReviewRequest(string Study, string Cohort);
