namespace Lamella.Site;

/// <summary>Requests a check of a study with a cohort.</summary>
/// <param name="Study">The study's hash.</param>
internal sealed record CheckRequest(string Study, string Cohort, bool ReportsResult);
