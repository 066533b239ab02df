namespace Lamella.Cli;

/// <summary>The slides or features in a folder, each with its patient.</summary>
/// <param name="Folder">The folder to which the inventory's paths are relative.</param>
internal sealed record LinkedFiles(string Folder, Inventory Inventory)
{
    /// <summary>Gets the job that extracts the slides; null for features.</summary>
    public SlidesJob? Extraction { get; init; }

    /// <summary>Gets whether these are the features of another program, which lie in no store.</summary>
    public bool AreForeign { get; private init; }

    /// <summary>Gets the inventory of the folder of slides; null for features.</summary>
    public Inventory? Slides => Extraction is null ? null : Inventory;

    public ImmutableArray<string> UsedPaths => [.. Inventory.Files.Where(file => file.IsUsedSlide).Select(file => file.Path)];

    /// <param name="job">Names the folder, the column of slides and the owners.</param>
    /// <exception cref="LamellaException">The table is invalid, or no row has a file.</exception>
    public static async Task<LinkedFiles> LinkAsync(PatientSheets sheets, string patient, SlidesJob job, ConfinedJobs workers,
        CancellationToken cancellation)
    {
        var source = job.Slides;
        if (!PatientSheets.HasFeatures(source))
        {
            var found = await sheets.LinkSlidesAsync(job, patient, workers, cancellation);
            return new LinkedFiles(source, found.Inventory) { Extraction = found.Job };
        }

        if (SlideStoreFolder.IsStore(source))
            return new LinkedFiles(source, sheets.TakeInventoryOfStore(source, patient));

        var folder = SlideStoreFolder.BagsIn(source);
        var bags = new LinkedBags(folder, sheets.ToMaps(patient), job.SlideColumn, job.Owners);
        bags.RequireAny();
        return new LinkedFiles(folder, bags.TakeInventory()) { AreForeign = true };
    }

    /// <summary>Lists the stamps by which the used files are recognised under any name.</summary>
    public ImmutableArray<string> ListStamps()
    {
        var files = Inventory.Files.Where(file => file.IsUsedSlide).Select(Locate).Where(File.Exists);
        return [.. files.Select(RosterWriter.StampOfFile).Distinct().Order(StringComparer.Ordinal)];

        string Locate(FoundFile file) =>
            file.Slide is { } bag && Extraction is null && !AreForeign ? Path.Combine(SlideStoreFolder.BagsIn(Folder), $"{bag}.h5")
                : Path.Combine(Folder, file.Path);
    }
}
