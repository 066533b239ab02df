namespace Lamella.Bench;

/// <summary>Lays real tiles side by side on glass, extracts them as slides, and counts those that only the newer method drops.</summary>
internal sealed class RealTiles(string data, string scratch)
{
    private const byte Glass = 242;

    /// <summary>Counts the tiles of each class that the adaptive method keeps, and those of them that a new contract drops.</summary>
    public IEnumerable<(string Class, int Kept, int Dropped)> Compare()
    {
        (string Set, string Index, double MicronsPerPixel)[] sets =
            [("pcam", "labels.csv", 0.97), ("crc_val_he_7k", "index.csv", 0.5), ("camelyon16_patches", "index.csv", 0.25)];
        foreach (var (set, index, micronsPerPixel) in sets)
        {
            // The first column names the file, and the last one the class.
            var rows = File.ReadLines(Path.Combine(data, set, index)).Skip(1).Select(line => line.Split(','));
            foreach (var files in rows.GroupBy(row => $"{set} {row[^1]}", row => Path.Combine(data, set, row[0])))
            {
                var tiles = files.Select(OverviewMasks.Load).ToList();
                var slides = Directory.CreateDirectory(Path.Combine(scratch, files.Key)).FullName;
                WriteMosaic(tiles, Path.Combine(slides, "mosaic.png"));

                var contract = ExtractionContract.Usual with { MicronsPerPixel = micronsPerPixel, TileSize = tiles[0].Width };
                var kept = Extract(slides, contract with { Tissue = TissueMethod.Adaptive });
                yield return (files.Key, kept.Count, kept.Except(Extract(slides, contract)).Count());
            }
        }
    }

    private static void WriteMosaic(List<RgbImage> tiles, string path)
    {
        var side = tiles[0].Width;
        var columns = (int)Math.Ceiling(Math.Sqrt(tiles.Count));
        var mosaic = RgbImage.Blank((columns + 2) * side, (columns + 2) * side, Glass);
        foreach (var (number, tile) in tiles.Index())
        {
            var (row, column) = Math.DivRem(number, columns);
            for (var y = 0; y < side; y++)
                tile.Row(y).CopyTo(mosaic.Row(((row + 1) * side) + y)[(3 * (column + 1) * side)..]);
        }

        using var image = NetVips.Image.NewFromMemory(mosaic.Pixels, mosaic.Width, mosaic.Height, 3, NetVips.Enums.BandFormat.Uchar);
        image.Pngsave(path, compression: 0);
    }

    private static List<(int X, int Y)> Extract(string slides, ExtractionContract contract)
    {
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        using var store = SlideStore.OpenForWriting($"{slides} {contract.Tissue}", contract);
        var job = new ExtractionJob { SlideFolder = slides, Contract = contract, Encoder = encoder };
        Extractor.Run(job with { MicronsPerPixel = contract.MicronsPerPixel }, store);
        var scores = BagFile.ReadScores(store.BagOf(store.Catalogue.Slides().Single().Slide));
        return [.. scores.Where(tile => tile.IsInBag).Select(tile => (tile.X, tile.Y))];
    }
}
