namespace Lamella.Site;

/// <summary>A job that the viewer runs once, because the site must not see its answer.</summary>
/// <param name="Folder">The folder for files with patients' ids.</param>
internal sealed record ViewerErrand<TJob>(TJob Job, string Folder, bool AllowsUnconfinedWork)
    where TJob : JobSpec;
