namespace Lamella.Demo;

/// <summary>A folder of lesion and normal tiles from which slides are assembled.</summary>
internal sealed class SourceTiles
{
    private SourceTiles(string folder, IReadOnlyList<SourceTile> tiles) => (Folder, Tiles) = (folder, tiles);

    public string Folder { get; }

    /// <summary>Gets the tiles in ordinal order of their files.</summary>
    public IReadOnlyList<SourceTile> Tiles { get; }

    /// <param name="index">Table (CSV) with a header.</param>
    /// <param name="fileColumn">Column with the tile's file, relative to the folder.</param>
    /// <param name="labelColumn">Column with 0 for normal tiles and a higher number for lesions.</param>
    /// <param name="patientColumn">Column with the patient; null if unknown, so that every tile counts as a patient.</param>
    /// <exception cref="LamellaException">The index is missing or invalid, or lacks lesion or normal tiles.</exception>
    public static SourceTiles Read(string folder, string index, string fileColumn = "file", string labelColumn = "label",
        string? patientColumn = null)
    {
        var read = TileIndex.Read(index,
            new TileIndexOptions { FileColumn = fileColumn, LabelColumn = labelColumn, PatientColumn = patientColumn ?? fileColumn });
        var tiles = read.Patients.SelectMany(
            patient => patient.Tiles.Select(tile => new SourceTile(tile.File, patient.PatientId, tile.Label > 0)));
        return Checked(folder, tiles, $"'{index}'");
    }

    /// <summary>
    /// Divides the tiles into parts that share no tile and no patient, for example one for each hospital or split. Each part gets an equal
    /// share of patients with and without lesions.
    /// </summary>
    /// <param name="parts">Number of parts, at least 1.</param>
    /// <param name="seed">The random seed.</param>
    /// <exception cref="LamellaException">A part would have no lesion or no normal tiles.</exception>
    public IReadOnlyList<SourceTiles> Partition(int parts, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(parts, 1);
        var dealt = Enumerable.Range(0, parts).Select(_ => new List<SourceTile>()).ToArray();
        var stream = new RandomStream(seed, "", Purposes.Synthetic, 0);
        var next = 0;
        foreach (var lesion in new[] { true, false })
        {
            var patients = Tiles.GroupBy(tile => tile.Patient).Where(patient => patient.Any(tile => tile.Lesion) == lesion)
                .Select(patient => patient.ToArray()).ToArray();
            stream.Shuffle(patients.AsSpan());
            foreach (var patient in patients)
                dealt[next++ % parts].AddRange(patient);
        }

        return [.. dealt.Select((tiles, part) => Checked(Folder, tiles, $"part {part + 1} of {parts}"))];
    }

    /// <summary>Gets a short hash that identifies the tiles.</summary>
    internal string Digest() =>
        Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', Tiles.Select(tile => $"{tile.File} {tile.Lesion}")))))[..16];

    private static SourceTiles Checked(string folder, IEnumerable<SourceTile> tiles, string what)
    {
        SourceTile[] ordered = [.. tiles.OrderBy(tile => tile.File, StringComparer.Ordinal)];
        if (ordered.All(tile => tile.Lesion) || ordered.All(tile => !tile.Lesion))
            throw new LamellaException(ErrorCodes.CohortEmpty, $"{what} has {ordered.Count(tile => tile.Lesion)} lesion tiles and "
                + $"{ordered.Count(tile => !tile.Lesion)} normal ones.", "Slides need both. Use an index with more tiles, or fewer parts.");
        return new SourceTiles(folder, ordered);
    }
}
