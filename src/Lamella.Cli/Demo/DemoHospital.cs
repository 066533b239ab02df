namespace Lamella.Cli;

/// <summary>Prepares a demo hospital's slides.</summary>
internal static class DemoHospital
{
    /// <summary>Side of a tile in pixels: 112 um, as usual.</summary>
    private const int TileSize = 112;

    /// <summary>Gets how tiles are cut; the demo's protocol has its hash.</summary>
    public static ExtractionContract Contract { get; } =
        new() { MicronsPerPixel = SyntheticConsortium.MicronsPerPixel, TileSize = TileSize };

    /// <summary>Extracts feature bags from the slides; keeps existing ones.</summary>
    /// <returns>A line about the result.</returns>
    public static string Extract(SyntheticSite site, CancellationToken cancellation)
    {
        using var encoder = new BuiltInEncoder(Contract.TileSize, Contract.MicronsPerPixel);
        using var store = SlideStore.OpenForWriting(site.StoreFolder, Contract);
        var summary = Extractor.Run(
            new ExtractionJob
            {
                SlideFolder = site.SlideFolder,
                Contract = Contract,
                Encoder = encoder,
                Patients = SlidePatients.Read(site.ClinicalFile, site.PatientColumn, site.SlideColumn),
                RegionFolder = site.TruthFolder,
                TruthClass = SyntheticConsortium.LesionClass,
            },
            store,
            cancellation);
        SlideReport.Write(PageOf(site), store);
        var slides = store.Catalogue.Slides();
        return $"{site.Name}: {slides.Count} slides, {summary.Refused} refused, {slides.Sum(slide => slide.TilesInBag)} tiles";
    }

    /// <summary>Gets the path of the hospital's slide report.</summary>
    public static string PageOf(SyntheticSite site) => Path.Combine(site.StoreFolder, SlideReport.FileName);
}
