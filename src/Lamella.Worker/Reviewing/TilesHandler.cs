namespace Lamella.Worker;

/// <summary>Draws the tiles of a blinded reading, and tests which tissue the model needs when readers have named it.</summary>
internal static class TilesHandler
{
    /// <summary>Maximum number of patients in the test; more would add time and hardly any certainty.</summary>
    private const int MaxTested = 100;

    /// <exception cref="LamellaException">The model or the patients' data are invalid, or a slide is missing.</exception>
    public static TilesRead Run(TilesJob job, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var (protocol, folder) = (job.Study.ReadModelProtocol(), new TileReviewFolder(job.Output));
        var totals = job.Totals ?? SimulatedTotals.Compute(protocol, job.Seed, job.ScaledBy);
        var changes = new List<string>();
        var patients = StudyPatients.Read(job, job.Study, protocol, job.Seed, totals, changes).Test;
        if (job.Map.Placed is { } placed)
            patients = [.. patients.Where(patient => ListSlides(patient).All(placed.ContainsKey))];
        var weights = ModelFile.Read(UpdateLayout.ShapeOf(protocol), job.Model);
        var count = job.HasAnswers ? Math.Min(MaxTested, patients.Count) : patients.Count;
        void Report(int done) => progress(new JobProgress(done, count));
        if (job.HasAnswers)
        {
            folder.Save(Test(folder, protocol, weights, [.. Draw(patients, job).Take(count)], job, Report, cancellation));
            return new TilesRead(count) { Cautions = [.. changes] };
        }

        using var store = job.Store is { } place ? SlideStore.OpenForReading(place) : null;
        using var locator = new SlideLocator(job.Scratch);
        var review = new TileReview(protocol, new ExplainedModel("Federated", weights), store, folder, job.NameKey)
        {
            Study = ProtocolEncoding.Hash(job.Study.ReadProtocol()),
            Locator = locator,
            Placed = job.Map.Placed,
            Kinds = job.Question?.Kinds ?? TissueKinds.Offer(protocol),
            Output = job.GetOutput(),
            Counted = job.Counted,
            SkipsPictures = job.SkipsPictures,
        };
        review.Write(job.Study.Site,
            Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(job.Model))), patients, job.Patients, job.TilesPerPatient,
            BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))), Report, cancellation);
        return new TilesRead(folder.ReadKey().Patients.Length) { Cautions = [.. changes] };
    }

    private static IEnumerable<string> ListSlides(Example patient) =>
        ((StoredBag)((PatientBag)patient.Bag!).Tiles).Files.Select(BagFiles.NameOf);

    private static Example[] Draw(IReadOnlyList<Example> patients, TilesJob job)
    {
        Example[] drawn = [.. patients.OrderBy(p => p.PatientId, StringComparer.Ordinal)];
        new RandomStream(job.Seed, job.Study.Site, "tissue", 0).Shuffle(drawn.AsSpan());
        return drawn;
    }

    private static ImmutableArray<TestedTissue> Test(TileReviewFolder folder, StudyProtocol protocol, float[] weights, Example[] patients,
        TilesJob job, Action<int> progress, CancellationToken cancellation)
    {
        var (reading, shape) = (folder.Read(), UpdateLayout.ShapeOf(protocol));
        var categories = reading.ChooseCategories();
        NamedTile[] named = [.. folder.ReadFeatures().Index().Where(t => categories[t.Index] is not null)
            .Select(t => new NamedTile(reading.Key.Tiles[t.Index].Patient, categories[t.Index]!.Value, t.Item))];
        if (named.Length == 0)
            return [];
        using var bags = new BagCache(0);
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, bags: bags);
        var model = new PatientExplainer(shape, trainer, weights, job.GetOutput());
        return [.. new TissueTester(new TissueRecogniser(named), (patient, tiles) => model.ScoreOf(patients[patient], tiles), seed: 1)
            .Run([.. patients.Select(p => (PatientPseudonym.Of(job.NameKey, p.PatientId), ((PatientBag)p.Bag!).Tiles))], progress,
                cancellation)
            .Where(t => t.Category < reading.Key.Categories.Length)];
    }
}
