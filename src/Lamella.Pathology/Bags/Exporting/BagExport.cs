using PureHDF;

namespace Lamella.Pathology;

/// <summary>Writes a store's bags as other programs write theirs, so that they read them unchanged.</summary>
internal static class BagExport
{
    /// <summary>Writes all bags, named as in the store's <c>slides.csv</c>.</summary>
    /// <param name="store">The store.</param>
    /// <param name="layout">The program that will read them.</param>
    /// <param name="output">An empty or new folder.</param>
    /// <returns>The number of bags.</returns>
    /// <exception cref="LamellaException">The folder is not empty, a bag is damaged, or the disk is full.</exception>
    public static int Run(SlideStore store, BagLayout layout, string output)
    {
        if (Directory.Exists(output) && Directory.EnumerateFileSystemEntries(output).Any())
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{output}' contains other files.",
                "Choose an empty folder with --out.");
        var slides = store.Catalogue.Slides().Where(slide => slide.BagSha256.Length > 0 && !SlideComparison.LeavesOut(slide)).ToList();
        foreach (var slide in slides)
        {
            var bag = BagFile.Read(store.BagOf(slide.Slide));
            var (mean, aspect) = (slide.Measures.MicronsPerPixel ?? bag.Contract.MicronsPerPixel, slide.Measures.PixelAspect ?? 1);
            double[] perPixel = [2 * mean * aspect / (1 + aspect), 2 * mean / (1 + aspect)];
            if (layout == BagLayout.Clam)
            {
                Write(Path.Combine(output, "h5_files", slide.Slide + ".h5"), Level0(bag));
                DurableFile.Replace(Path.Combine(output, "pt_files", slide.Slide + ".pt"),
                    stream => TorchTensor.Write(stream, bag.Features.Span, bag.Dimension));
            }
            else
                Write(Path.Combine(output, slide.Slide + ".h5"),
                    layout == BagLayout.Stamp ? Micrometres(bag, perPixel) : Sized(bag, perPixel[0]));
        }

        return slides.Count;
    }

    /// <summary>CLAM reads places in level-0 pixels and nothing else.</summary>
    private static H5File Level0(FeatureBag bag) =>
        new() { ["features"] = Features(bag), ["coords"] = new H5Dataset(bag.Coordinates!, fileDims: [(ulong)bag.Count, 2]) };

    /// <summary>TRIDENT also reads the size of tiles, as one number: their width.</summary>
    private static H5File Sized(FeatureBag bag, double perPixel)
    {
        var (file, contract) = (Level0(bag), bag.Contract);
        var attributes = ((H5Dataset)file["coords"]).Attributes;
        attributes["patch_size"] = contract.TileSize;
        attributes["patch_size_level0"] = (int)Math.Round(contract.TileSize * contract.MicronsPerPixel / perPixel);

        // By convention 10x is 1 um/px.
        attributes["target_magnification"] = (int)Math.Round(10 / contract.MicronsPerPixel);
        attributes["level0_magnification"] = (int)Math.Round(10 / perPixel);
        attributes["overlap"] = 0;
        return file;
    }

    /// <param name="perPixel">Micrometres of a level-0 pixel, across and down.</param>
    private static H5File Micrometres(FeatureBag bag, double[] perPixel)
    {
        var file = new H5File
        {
            ["feats"] = Features(bag),
            ["coords"] = new H5Dataset(bag.Coordinates!.Select((place, i) => (float)(place * perPixel[i % 2])).ToArray(),
                fileDims: [(ulong)bag.Count, 2]),
        };
        file.Attributes["unit"] = "um";
        file.Attributes["tile_size_um"] = bag.Contract.TileSize * bag.Contract.MicronsPerPixel;
        file.Attributes["tile_size_px"] = bag.Contract.TileSize;
        file.Attributes["extractor"] = bag.Contract.EncoderSha256;
        file.Attributes["feat_type"] = "tile";
        return file;
    }

    private static H5Dataset Features(FeatureBag bag) =>
        new(bag.Features.ToArray(), fileDims: [(ulong)bag.Count, (ulong)bag.Dimension]);

    private static void Write(string path, H5File file) =>
        DurableFile.Replace(path, stream => file.Write(stream, new H5WriteOptions(PreferCompactDatasetLayout: false)));
}
