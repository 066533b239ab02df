using Lamella.Pathology;

namespace Lamella.Testing;

/// <summary>Calls the product's parts with the arguments that tests usually need.</summary>
internal static class Shortcuts
{
    extension(CohortReader)
    {
        public static Cohort Read(StudyProtocol protocol, SiteId site, SiteMap map, string folder, ulong seed, DrawSource? source = null,
            Func<string, bool>? isTrained = null) =>
            CohortReader.ReadWith(protocol, site, map, folder, seed, source ?? site, new KnownPatients { IsTrained = isTrained });
    }

    extension(SlideJudge)
    {
        public static IReadOnlyList<Finding> Judge(SlideMeasures measures, QualityOptions options) =>
            SlideJudge.Judge(measures, options, "ENCODER", format: "");
    }

    extension(MacenkoEstimator)
    {
        public static StainEstimate? Estimate(ReadOnlySpan<byte> rgb)
        {
            var estimator = new MacenkoEstimator();
            estimator.Add(rgb);
            return estimator.Finish();
        }
    }

    extension(StainClassifier)
    {
        public static StainVerdict? Classify(ReadOnlySpan<byte> rgb)
        {
            var classifier = new StainClassifier();
            classifier.Add(rgb);
            return classifier.Finish();
        }
    }

    extension(ContentDigest)
    {
        public static string Of(string path) => ContentDigest.Of(path, isStored: _ => true, retry: null, CancellationToken.None);
    }

    extension(EncoderImport)
    {
        public static RegisteredEncoder Run(string path, string folder, InputScaling? scaling, KnownEncoder? like) =>
            EncoderImport.Build(path, folder, new EncoderChoices(scaling, like), _ => { });

        public static RegisteredEncoder Run(string path, string folder, EncoderChoices choices) =>
            EncoderImport.Build(path, folder, choices, _ => { });
    }

    extension(ModelShape)
    {
        /// <summary>Lists the faults of a head.</summary>
        public static ImmutableArray<string> Check(ModelSpec model, InputSpec inputs, TaskSpec task, int covariates)
        {
            var builder = new ManifestBuilder(model, inputs, task, covariates);
            builder.Build();
            return [.. builder.Faults];
        }
    }

    extension(Regions regions)
    {
        public IEnumerable<string> AnnotationClasses => regions.Items.Where(region => region.Use is RegionUse.Annotation)
            .Select(region => region.ClassName).OfType<string>().Distinct().Order(StringComparer.Ordinal);
    }

    /// <summary>Adds an encoder without a sandbox.</summary>
    public static EncoderAddition Add(this EncoderRegistry registry, string path, string licence, string? name = null,
        InputScaling? scaling = null, KnownEncoder? like = null) =>
        registry.Add(path, licence, name, imported => EncoderImport.Run(path, imported, scaling, like));

    public static IndexedBag? TryIndex(this BagStore store, string patient) =>
        store.TryLocateTiles(patient) is { } bag && bag.Validate() ? bag : null;

    public static LamellaException CreateMismatchException(this SlidePatients table, (string File, IReadOnlyList<string> Ids)[] slides) =>
        SlideTableAdvice.CreateMismatchException(table, [.. slides.Select(slide => new NamedFile(slide.File, slide.File, slide.Ids))]);

    public static void Write(this SiteSettings settings, string path) => JsonFile.Replace(path, settings, SiteSettings.Json);

    public static Task<UpdateMade> TrainAsync(this SiteWorker worker, RoundOrder order, StudyState study, RoundFiles files) =>
        worker.Pipeline.TrainAsync(order, study, worker.Prepare(order, study, files), _ => { }, default);

    public static Task<ImmutableArray<SiteScore>> ScoreAsync(this SiteWorker worker, ScoreOrder order, StudyState study, RoundFiles files,
        CancellationToken cancellation) => worker.Pipeline.ScoreAsync(order, study, worker.Prepare(order, study, files), cancellation);
}
