namespace Lamella.Pathology;

/// <summary>
/// Creates one bag per patient from an index of tiles. Other threads decode tiles and write bags, so the encoder never waits. Existing bags
/// with the same contract and tiles are kept.
/// </summary>
internal static class BagBuilder
{
    private const int MaxConcurrentWrites = 8;

    /// <summary>Creates the bags and <c>patients.csv</c>.</summary>
    /// <exception cref="LamellaException">
    /// A tile is missing, unreadable or too large, a feature is not finite, a patient's id is not a valid file name, or the disk is full.
    /// Finished bags are kept, and the next run resumes from them.
    /// </exception>
    public static BagBuildResult Run(BagBuildOptions options, CancellationToken cancellationToken = default)
    {
        if (options.PositiveShare is not null && options.Index.Options.LabelColumn is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "--positive-share requires tile labels.",
                "Add --label-column with the column of the labels.");
        foreach (var patient in options.Index.Patients)
            PatientFile.Require(patient.PatientId);
        Directory.CreateDirectory(options.OutputFolder);

        var run = new BagBuild(options);
        run.Encode(cancellationToken);
        var file = BagPatientTable.Write(options.OutputFolder, run.Rows());
        return new BagBuildResult(run.Made, run.KeptCount, run.TilesEncoded, run.TilesLeftOut, run.WithoutBag(), file);
    }

    /// <summary>Calculates a hash of a patient's tiles: names, sizes, positions and labels, in order.</summary>
    private static string SourceDigest(string folder, PatientTiles patient)
    {
        var text = new StringBuilder();
        foreach (var tile in patient.Tiles)
        {
            var info = new FileInfo(Path.Combine(folder, tile.File));
            text.Append($"{tile.File}\t{(info.Exists ? info.Length : -1)}\t{tile.X}\t{tile.Y}\t{tile.Label}\n");
        }

        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())));
    }

    private sealed class BagBuild
    {
        private readonly BagBuildOptions options;
        private readonly int[] tilesInBag;
        private readonly List<PendingBag> pending = [];
        private readonly int tilesTotal;
        private int tilesDone;
        private readonly Queue<Task> writes = [];

        public BagBuild(BagBuildOptions options)
        {
            this.options = options;
            var patients = options.Index.Patients;
            tilesInBag = new int[patients.Count];
            tilesTotal = patients.Sum(patient => patient.Tiles.Count);
            for (var i = 0; i < patients.Count; i++)
            {
                var source = SourceDigest(options.TileFolder, patients[i]);
                if (Existing(patients[i], source) is { } count)
                {
                    tilesInBag[i] = count;
                    KeptCount++;
                    tilesDone += patients[i].Tiles.Count;
                }
                else
                {
                    pending.Add(new PendingBag(i, patients[i], source));
                }
            }
        }

        public int Made { get; private set; }

        public int KeptCount { get; }

        public int TilesEncoded { get; private set; }

        public int TilesLeftOut { get; private set; }

        public void Encode(CancellationToken cancellationToken)
        {
            Report();
            if (pending.Count == 0)
                return;
            var encoder = options.Encoder;
            var feed = new EncoderFeed(encoder);
            var decoder = new TileDecoder(options.TileFolder, encoder.Contract.TileSize, encoder.InputSize);
            var tiles = pending.SelectMany(patient => patient.Tiles.Tiles.Select(tile => (Patient: patient, Tile: tile))).ToArray();
            var features = new float[encoder.Batch * encoder.Dimension];
            using var batches = new TileBatches(decoder, feed, Array.ConvertAll(tiles, tile => tile.Tile.File), encoder.Batch,
                options.DecodeThreads, cancellationToken);
            try
            {
                foreach (var batch in batches.All())
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    feed.Encode(batch.Pixels.AsMemory(0, batch.KeptCount * feed.TileBytes),
                        features.AsMemory(0, batch.KeptCount * encoder.Dimension));
                    for (int i = 0, row = 0; i < batch.Count; i++)
                    {
                        var (patient, tile) = tiles[batch.First + i];
                        if (batch.IsKept[i])
                            patient.Add(tile, features.AsSpan(row++ * encoder.Dimension, encoder.Dimension));
                        else
                            TilesLeftOut++;
                        if (++patient.Seen == patient.Tiles.Tiles.Count)
                            Finish(patient);
                    }

                    TilesEncoded += batch.KeptCount;
                    tilesDone += batch.Count;
                    Report();
                }
            }
            finally
            {
                // Complete pending writes even after an error.
                Task.WhenAll(writes).ContinueWith(static _ => { }, TaskScheduler.Default).Wait(CancellationToken.None);
            }

            foreach (var write in writes)
                write.GetAwaiter().GetResult();
        }

        public IEnumerable<BagPatientTable.Row> Rows() =>
            options.Index.Patients.Select((patient, i) => new BagPatientTable.Row(
                patient.PatientId,
                tilesInBag[i],
                [.. options.Index.Options.Carry.Zip(patient.Carried)],
                options.PositiveShare is null ? null : patient.PositiveShare,
                options.PositiveShare is { } share ? (patient.PositiveShare >= share ? 1 : 0) : null)).Where(row => row.Tiles > 0);

        public IReadOnlyList<string> WithoutBag() =>
            [.. options.Index.Patients.Where((_, i) => tilesInBag[i] == 0).Select(patient => patient.PatientId)];

        private int? Existing(PatientTiles patient, string source)
        {
            var path = PatientFile.Path(options.OutputFolder, patient.PatientId);
            if (!File.Exists(path))
                return null;
            BagHeader header;
            try
            {
                header = BagFile.ReadHeader(path);
            }
            catch (LamellaException fault) when (fault.Code != ErrorCodes.FormatTooNew)
            {
                // A damaged bag is replaced.
                return null;
            }

            if (header.Contract is { } contract && options.Encoder.Contract.FirstDifference(contract) is { } field)
                throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{path}' has another feature "
                    + $"contract: {field} differs.", "Choose an empty folder with --out.");
            return header.SourceSha256 == source ? header.Count : null;
        }

        private void Finish(PendingBag patient)
        {
            tilesInBag[patient.Index] = patient.Count;
            if (patient.Count == 0)
                return;
            Made++;
            var bag = patient.ToBag(options.Encoder.Contract);
            var path = PatientFile.Path(options.OutputFolder, bag.PatientId);
            // Writing may take longer than encoding; an error appears here a few bags later, or at the end.
            while (writes.Count >= MaxConcurrentWrites)
                writes.Dequeue().GetAwaiter().GetResult();
            writes.Enqueue(Task.Run(() => BagFile.Write(path, bag)));
        }

        private void Report() => options.Progress?.Report(new BagProgress(tilesDone, tilesTotal));
    }

    /// <summary>A patient whose bag is incomplete.</summary>
    private sealed class PendingBag(int index, PatientTiles tiles, string source)
    {
        private readonly List<float> features = [];
        private readonly List<TileRecord> kept = [];

        public int Index { get; } = index;

        public PatientTiles Tiles { get; } = tiles;

        public int Seen { get; set; }

        public int Count => kept.Count;

        public void Add(TileRecord tile, ReadOnlySpan<float> row)
        {
            if (kept.Count == 0)
                features.EnsureCapacity(Tiles.Tiles.Count * row.Length);
            kept.Add(tile);
            features.AddRange(row);
        }

        public FeatureBag ToBag(FeatureContract contract)
        {
            var bag = new FeatureBag(
                Tiles.PatientId,
                kept.Count,
                features.ToArray(),
                contract,
                kept[0].X is null ? null : [.. kept.SelectMany(tile => new[] { tile.X!.Value, tile.Y!.Value })],
                kept[0].Label is null ? null : [.. kept.Select(tile => tile.Label!.Value)],
                sourceSha256: source);
            features.Clear();
            features.TrimExcess();
            return bag;
        }
    }
}
