namespace Lamella.Pathology;

/// <summary>
/// A slide in the pipeline. Readers and encoders work on different tiles at once. Many fields, because it carries all that is known of a
/// slide from one step to the next.
/// </summary>
internal sealed class SlideWork(SlideRecord record, ExaminedSlide? examined, bool kept, int dimension) : IDisposable
{
    private readonly float[] features = kept || examined is null ? [] : new float[examined.Tiles.Count * dimension];
    private readonly TileChoice? choice = examined is null ? null : new TileChoice(examined);
    private readonly ThreadLocal<(RegionReader Region, TileScorer? Scorer)>? reader = examined?.Slide is { } slide
        ? new(() => (new RegionReader(slide, examined.UsableLevels, Fidelity.Features), examined.CreateScorer?.Invoke())) : null;
    private volatile Exception? fault;

    /// <summary>Gets or sets the row for the catalogue.</summary>
    public SlideRecord Record { get; set; } = record;

    /// <summary>Gets what examines the slide on any thread, and returns the work that replaces this; null if all is decided.</summary>
    public Func<SlideWork>? Examine { get; init; }

    /// <summary>Gets the examination's result; null if the slide was not opened.</summary>
    public ExaminedSlide? Examined { get; } = examined;

    /// <summary>Gets a value indicating whether an existing bag or refusal is kept.</summary>
    public bool IsKept { get; } = kept;

    /// <summary>Gets the tiles to encode.</summary>
    public IReadOnlyList<GridTile> Tiles { get; } = kept || examined is null ? [] : examined.Tiles;

    /// <summary>Gets or sets the features that other stores have, by the position of their tile.</summary>
    public Dictionary<(int X, int Y), ReadOnlyMemory<float>> Known { get; set; } = [];

    /// <summary>Gets or sets why the slide failed; the first error is kept.</summary>
    public Exception? Fault
    {
        get => fault;
        set => fault ??= value;
    }

    /// <summary>Gets earlier names of the file in the catalogue.</summary>
    public IReadOnlyList<string> Replaces { get; init; } = [];

    /// <summary>Gets the file's previous row; null without one, or if its bag is kept.</summary>
    public SlideRecord? Before { get; init; }

    /// <summary>Gets the patient in a bag that is kept; null without one.</summary>
    public string? PatientInBag { get; init; }

    /// <summary>Gets a value indicating whether the file is unreachable although it has a bag.</summary>
    public bool IsUnreachable { get; init; }

    /// <summary>Gets the name for the bag's patient field: the patient's pseudonym, or the slide's if the patient is unknown.</summary>
    public string Owner => Record.PatientPseudonym.Length > 0 ? Record.PatientPseudonym : Record.Slide;

    /// <summary>Gets or sets when its first tile was encoded, as a timestamp.</summary>
    public long Started { get; set; }

    /// <summary>Gets or sets the number of tiles that are done.</summary>
    public int TilesDone { get; set; }

    /// <summary>Gets the memory for the features of a position in <see cref="Tiles"/>.</summary>
    public Span<float> GetFeatures(int index) => features.AsSpan(index * dimension, dimension);

    /// <summary>Reads and scores a tile, or the one that replaces it. Thread-safe.</summary>
    /// <param name="index">Its position in <see cref="Tiles"/>.</param>
    public void Read(int index, int side, Span<byte> rgb)
    {
        var (region, scorer) = reader!.Value;
        if (scorer is not null)
        {
            ReadTile(scorer.TileSize, rgb);
            while (choice!.ReplaceIfBad(index, scorer.Score(rgb)))
                ReadTile(scorer.TileSize, rgb);
        }

        if (scorer?.TileSize != side)
            ReadTile(side, rgb);
        Examined!.Normaliser?.Apply(rgb);

        void ReadTile(int pixels, Span<byte> into)
        {
            var tile = choice!.GetTileAt(index);
            region.Read(tile.X, tile.Y, Examined!.TileWidth, Examined.TileHeight, pixels, pixels, into[..(pixels * pixels * 3)]);
        }
    }

    /// <summary>Gets the tile that <see cref="Read"/> has given for a position; null if it is left out of the bag.</summary>
    public GridTile? FindSoundTile(int index) => choice!.IsFilled(index) ? choice.GetTileAt(index) : null;

    /// <summary>Gets all tiles with their scores, those in the bag first; empty if the contract does not score tiles.</summary>
    public IReadOnlyList<ScoredTile> ListScores() => choice!.ListScores();

    /// <summary>Creates the finished bag, which contains only pseudonyms. At least one tile must be sound.</summary>
    /// <param name="arithmetic">See <see cref="BagHeader.Arithmetic"/>.</param>
    public FeatureBag ToBag(FeatureContract contract, string arithmetic)
    {
        var rows = choice!.ListRows();
        var places = rows.Select(row => row.Place).ToArray();
        var isUnchanged = places.SequenceEqual(Enumerable.Range(0, Tiles.Count));
        return new FeatureBag(
            Owner,
            rows.Count,
            isUnchanged ? features : Rows(places, contract.Dimension),
            contract,
            [.. rows.SelectMany(row => new[] { choice[row.Tile].X, choice[row.Tile].Y })],
            Examined!.TileTruth is { } truth ? [.. rows.Select(row => truth[row.Tile])] : null,
            slides: [Record.Slide],
            sourceSha256: Record.Inputs)
        { Arithmetic = arithmetic };
    }

    private float[] Rows(int[] rows, int width)
    {
        var kept = new float[rows.Length * width];
        for (var i = 0; i < rows.Length; i++)
            features.AsSpan(rows[i] * width, width).CopyTo(kept.AsSpan(i * width));
        return kept;
    }

    public void Dispose()
    {
        reader?.Dispose();
        Examined?.Dispose();
    }
}
