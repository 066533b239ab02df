namespace Lamella.Cli;

/// <summary>The options with which a pilot reads its slides.</summary>
/// <param name="Folder">The folder of the slides; null until a pilot of an earlier release is repeated.</param>
internal sealed record SlideReading(string? Folder, double? MicronsPerPixel = null, string? Overrides = null, string? Regions = null,
    bool AllowsUnusedRegions = false)
{
    public static SlideReading Of(SlidesJob job) =>
        new(job.Slides, job.MicronsPerPixel, job.Overrides, job.Regions, job.AllowsUnusedRegions);

    /// <summary>Gives a job what its own options leave open.</summary>
    public SlidesJob Complete(SlidesJob job) => job with
    {
        MicronsPerPixel = job.MicronsPerPixel ?? MicronsPerPixel,
        Overrides = Choose(job.Overrides, Overrides),
        Regions = Choose(job.Regions, Regions),
        AllowsUnusedRegions = job.AllowsUnusedRegions || AllowsUnusedRegions,
    };

    public SlideReading WithPaths(Func<string, string> change) => this with
    {
        Folder = Folder is null ? null : change(Folder),
        Overrides = Overrides is null ? null : change(Overrides),
        Regions = Regions is null ? null : change(Regions),
    };

    private static string? Choose(string? given, string? stored) =>
        Path.GetFileName(given) == PilotInterview.None && !Path.Exists(given) ? null : given ?? stored;
}
