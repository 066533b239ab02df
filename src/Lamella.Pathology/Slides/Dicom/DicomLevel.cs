namespace Lamella.Pathology;

/// <summary>One size of a DICOM slide, whose frames are its tiles. Thread-safe.</summary>
internal sealed class DicomLevel : ITileLevel
{
    /// <summary>Maximum number of frames in one tile: four of a shifted grid, and more where they overlap.</summary>
    private const int MaxOverlap = 16;

    // Each with the number of its first frame in the level.
    private readonly List<(int First, DicomFrames Frames)> files = [];
    private readonly DicomCompression compression;
    private readonly string colours;
    private readonly bool hasPlanes;
    private readonly int samples;
    private readonly CompressedTiles? compressed;

    // The frames that cover each tile, with their places in it. Frames need not be on the grid of tiles.
    private readonly Dictionary<(long Column, long Row), (int Frame, int Left, int Top)[]> places = [];

    /// <param name="parts">Its file, or its several files (a concatenation) in the order of their frames.</param>
    /// <exception cref="SlideException">Its pixels are damaged, or stored in a way that is not supported.</exception>
    public DicomLevel(IReadOnlyList<DicomHeader> parts)
    {
        var (header, all) = (parts[0], parts[0].Elements);
        (Width, Height) = (header.Width, header.Height);
        (TileWidth, TileHeight) = (all.Number(DicomTag.Columns) ?? 0, all.Number(DicomTag.Rows) ?? 0);
        (samples, colours) = (all.Number(DicomTag.Samples) ?? 1, all.Text(DicomTag.Colours));
        (compression, hasPlanes) = (DicomSyntax.CompressionOf(header.Syntax), all.Number(DicomTag.ColourPlanes) == 1);
        if (Width <= 0 || Height <= 0 || TileWidth <= 0 || TileHeight <= 0)
            throw SlideException.Damaged("it does not say how large its image is");
        if (all.Number(DicomTag.Bits) != 8 || samples is not (1 or 3) || all.Number(DicomTag.OpticalPaths) > 1)
            throw SlideException.Unsupported("It is no picture in colours of 8 bits: fluorescence, or several stains side by side.",
                "Export the slide as a picture in colour.");
        try
        {
            var count = Open(parts);
            if (compression != DicomCompression.None)
                compressed = new CompressedTiles(compression == DicomCompression.Jpeg, (TileWidth, TileHeight), colours == "RGB",
                    count, Read);
            var (columns, rows) = ((Width + TileWidth - 1) / TileWidth, (Height + TileHeight - 1) / TileHeight);
            if (all.Text(DicomTag.TileOrder) == "TILED_FULL" || (count == 1 && columns == 1 && rows == 1))
                PlaceInRows(count, columns, rows, all);
            else
                PlaceAsStated(parts);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public long Width { get; }

    public long Height { get; }

    public int TileWidth { get; }

    public int TileHeight { get; }

    public RgbImage? Decode(long column, long row)
    {
        if (!places.TryGetValue((column, row), out var frames))
            return null;
        if (frames is [(var only, 0, 0)])
            return DecodeFrame(only);
        var tile = RgbImage.Blank(TileWidth, TileHeight);
        foreach (var (frame, left, top) in frames)
        {
            if (DecodeFrame(frame) is not { } part)
                continue;
            var bytes = 3 * (TileWidth - Math.Abs(left));
            for (var y = Math.Max(0, top); y < TileHeight + Math.Min(0, top); y++)
                part.Row(y - top).Slice(3 * Math.Max(0, -left), bytes).CopyTo(tile.Row(y)[(3 * Math.Max(0, left))..]);
        }

        return tile;
    }

    public void Dispose() => files.ForEach(f => f.Frames.Dispose());

    private static int CountFrames(DicomHeader file) => (int)file.Elements.Decimals(DicomTag.Frames).FirstOrDefault(1);

    private static SlideException PartMissing() => SlideException.Unreadable("a file with some of its tiles is missing",
        remedy: "Copy all files of the slide into one folder.");

    /// <summary>Opens the files, of which each continues the one before.</summary>
    /// <returns>The number of frames in all of them.</returns>
    private int Open(IReadOnlyList<DicomHeader> parts)
    {
        var count = 0;
        foreach (var part in parts)
        {
            if ((part.Elements.Number(DicomTag.FirstFrame) ?? 0) != count)
                throw PartMissing();
            files.Add((count, new DicomFrames(part.File, CountFrames(part),
                compression == DicomCompression.None ? TileWidth * (long)TileHeight * samples : 0)));
            count += CountFrames(part);
        }

        return parts[0].Elements.Number(DicomTag.Parts) > parts.Count ? throw PartMissing() : count;
    }

    /// <summary>Places frames row by row. Of several depths of focus it takes the middle.</summary>
    private void PlaceInRows(int count, long columns, long rows, DicomDataSet all)
    {
        var tiles = columns * rows;
        var first = Math.Min(tiles, count) * (Math.Max(1, all.Number(DicomTag.FocalPlanes) ?? 1) / 2);
        if (tiles > count - first)
            throw all.Text(DicomTag.Concatenation).Length > 0 ? PartMissing()
                : SlideException.Damaged("it has fewer tiles than its size needs");
        for (var i = 0L; i < tiles; i++)
            places.Add((i % columns, i / columns), [((int)(first + i), 0, 0)]);
    }

    /// <summary>Places each frame where it says itself: frames can be in any order, and some missing.</summary>
    private void PlaceAsStated(IReadOnlyList<DicomHeader> parts)
    {
        foreach (var (part, (first, _)) in parts.Zip(files))
        {
            var (each, count) = (DicomHeader.Read(part.File, withPlaces: true).Elements.Items(DicomTag.EachFrame), CountFrames(part));
            for (var i = 0; i < count; i++)
            {
                if (each.ElementAtOrDefault(i)?.Items(DicomTag.Place) is not [var place, ..]
                    || (place.Number(DicomTag.PlaceColumn) - 1, place.Number(DicomTag.PlaceRow) - 1) is not ({ } x, { } y))
                    throw SlideException.Unsupported("It does not say where its tiles are.",
                        "Export the slide with the position of each tile, or with all tiles row by row (TILED_FULL).");
                Place(first + i, x, y);
            }
        }
    }

    /// <summary>Adds a frame to each tile that it covers.</summary>
    private void Place(int frame, long x, long y)
    {
        for (var row = Math.Max(0, y) / TileHeight; row * TileHeight < y + TileHeight; row++)
        {
            for (var column = Math.Max(0, x) / TileWidth; column * TileWidth < x + TileWidth; column++)
            {
                var (left, top) = ((int)(x - (column * TileWidth)), (int)(y - (row * TileHeight)));
                var others = places.GetValueOrDefault((column, row), []);
                if (others.Length == MaxOverlap || others.Any(other => (other.Left, other.Top) == (left, top)))
                    throw SlideException.Unsupported("Its tiles overlap, or have several depths of focus.",
                        "Export the slide with one depth, and tiles side by side.");
                places[(column, row)] = [.. others, (frame, left, top)];
            }
        }
    }

    private byte[] Read(int frame)
    {
        var (first, frames) = files.FindLast(f => f.First <= frame);
        return frames.Read(frame - first);
    }

    private RgbImage? DecodeFrame(int frame)
    {
        if (Read(frame) is not { Length: > 0 } stored)
            return null;
        var tile = compressed?.Decode(stored) ?? Arrange(stored);
        if (tile.Width != TileWidth || tile.Height != TileHeight)
            throw SlideException.Damaged("a tile has another size than the slide says");
        if (compressed is null && colours.StartsWith("YBR_FULL", StringComparison.Ordinal))
            CompressedTiles.ConvertToRgb(tile.Pixels);
        return tile;
    }

    /// <summary>Orders plain pixels by pixel; one colour means grey.</summary>
    private RgbImage Arrange(byte[] stored)
    {
        var count = TileWidth * TileHeight;
        if (samples == 3 && !hasPlanes)
            return new RgbImage(TileWidth, TileHeight, stored);
        var rgb = new byte[count * 3];
        for (var i = 0; i < rgb.Length; i++)
            rgb[i] = stored[samples == 1 ? i / 3 : (i % 3 * count) + (i / 3)];
        return new RgbImage(TileWidth, TileHeight, rgb);
    }
}
