namespace Lamella.Bench;

/// <summary>Does the work of a round in a worker's place, and commits the update in the job's folder.</summary>
/// <param name="site">The number of the site, from 0.</param>
internal delegate UpdateMade SiteTraining(int site, RoundJob round, JobFolder job);
