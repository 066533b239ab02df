using System.Collections.Concurrent;

namespace Lamella.Worker;

/// <summary>A site's bags. They are opened and checked once and shared between seeds.</summary>
internal sealed class SiteBags
{
    private readonly ConcurrentDictionary<string, IBagSource> bags = new(StringComparer.Ordinal);
    private readonly BagInput input;
    private readonly BagStore store;
    private readonly List<Scaling> scalings = [];
    private readonly Lock gate = new();

    private SiteBags(BagStore store, BagInput input, FeatureContract contract) =>
        (this.store, this.input, Contract) = (store, input, contract);

    public FeatureContract Contract { get; }

    /// <summary>Gets the patients who have a bag.</summary>
    public IReadOnlyCollection<string> Patients { get => field ?? store.Patients; private set; }

    /// <summary>Opens the site's bags and reads the headers of <paramref name="patients"/>; null for all patients with a bag.</summary>
    /// <param name="site">The site that messages name; null outside a study.</param>
    public static SiteBags Open(SiteId? site, SiteSource source, BagInput input, ulong seed, IReadOnlyCollection<string>? patients) =>
        OpenSlides(site, source, input, seed, patients, slides: null);

    /// <summary>Opens the bags of the slides that a study has selected.</summary>
    internal static SiteBags OpenForCohort(Cohort cohort, SiteSource source, BagInput input, ulong seed)
    {
        // A hospital may have nobody in the test set. Its bags must match the others' all the same.
        List<string> patients = [.. cohort.Patients.Select(patient => patient.Id)];
        var used = cohort.Slides.Where(slide => slide.IsUsed).ToList();
        if (used.Count == 0 && cohort.Slides.Any(slide => patients.Contains(slide.Patient)))
        {
            var fault = $"{Name(cohort.Site)}No slide is selected. {string.Join(' ', SlideSelection.DescribeLeftOut(cohort.Slides))}";
            throw new LamellaException(ErrorCodes.CohortEmpty, fault, "Check 'where' in the site's map, and the slides' rows.");
        }

        var wantedPatients = patients.Count > 0 ? patients : null;
        var wantedSlides = used.Count > 0 ? used : null;
        return OpenSlides(cohort.Site, source, input, seed, wantedPatients, wantedSlides);
    }

    /// <summary>Opens the bags of new patients, with the slides that a model's study would select.</summary>
    /// <param name="notes">Receives which slides were left out.</param>
    internal static SiteBags OpenForPrediction(StudyProtocol protocol, SiteSource source, List<string> notes)
    {
        var slides = PredictionSlides.Select(protocol, source.Map, source.Folder, notes);
        var patients = slides?.Select(slide => slide.Patient).ToHashSet(ComposedText.Comparer);
        var bags = OpenSlides(null, source, protocol.Inputs.Bags!, protocol.Seeds[0], patients, slides);
        bags.Patients = patients ?? bags.Patients;
        return bags;
    }

    /// <summary>Reads the headers of a patient's bags.</summary>
    internal IReadOnlyList<BagHeader> ReadHeaders(string patient) => store.Headers(patient);

    /// <param name="slides">The slides to use; null for all.</param>
    private static SiteBags OpenSlides(SiteId? site, SiteSource source, BagInput input, ulong seed, IReadOnlyCollection<string>? patients,
        List<StudySlide>? slides)
    {
        if (source.Map.Bags.Length == 0)
            throw new LamellaException(ErrorCodes.MapInvalid, $"{Name(site)}The model uses feature bags, but "
                + $"{source.MapFile} has no 'bags' entry.", "Add 'bags: FOLDER' to the map.");
        var store = BagStore.Open(Path.Combine(source.Folder, source.Map.Bags), new BagStoreOptions
        {
            Slides = ListOwners(source, slides),
            MaxTiles = input.MaxTiles,
            Seed = seed,
            Reading = BagReadOptions.Of(source.Map),
            CacheBytes = 0,
        });
        try
        {
            return new SiteBags(store, input, store.RequireOneContract(patients ?? store.Patients));
        }
        catch (LamellaException fault)
        {
            throw new LamellaException(fault.Code, Name(site) + fault.Fault, fault.Remedy, fault) { Step = fault.Step };
        }
    }

    /// <returns>Nothing if the bags are named after patients.</returns>
    private static IReadOnlyList<SlideOfPatient> ListOwners(SiteSource source, List<StudySlide>? slides)
    {
        var isMatched = ListedSlides.MatchesNames(source.Folder, source.Map);
        if (slides is not null && (isMatched || source.Map.Slides is not null))
            return slides.ConvertAll(slide => new SlideOfPatient(slide.Slide, slide.Patient));
        return isMatched ? [] : SlideOwnerTable.Read(source.Folder, source.Map);
    }

    private static string Name(SiteId? site) => site is null ? "" : $"Site {site}: ";

    /// <summary>Gets a patient's tiles as the model receives them. Seeds with equal scales get the same instance.</summary>
    /// <param name="with">Scales the features; null: as they are.</param>
    public PatientBag Of(string patient, Standardiser? with)
    {
        var rows = RowsOf(patient);
        lock (gate)
        {
            if (scalings.FindLast(s => s.Matches(with)) is not { } scaling)
                scalings.Add(scaling = new Scaling(input, with));
            return scaling.Apply(rows);
        }
    }

    /// <summary>Sums each column over patients, each by the mean over its rows of the value and of its square.</summary>
    public ColumnSums Sum(IEnumerable<string> patients)
    {
        var width = input.SummedWidth;
        var (sum, squares) = (new double[width], new double[width]);
        var summed = patients.Select(RowsOf).ToList();
        AllCores.Select([.. summed.OfType<PooledBag>()], bag => bag.GetRow());

        // One running sum covers all tiles of all patients. Adding patients' own sums would round differently, and change the models.
        foreach (var bag in summed)
        {
            void Add(ReadOnlySpan<float> rows) => ColumnArithmetic.AddMoments(rows, bag.Count, sum, squares);
            if (bag is StoredBag { Mean: null } stored)
                stored.Mean = stored.ComputeMean(Add);
            else
                bag.ForEachBlock(Add);
        }

        return new ColumnSums([.. Enumerable.Repeat((long)summed.Count, width)], [.. sum], [.. squares]);
    }

    /// <summary>Sums the pooled rows of patients, with bounds and noise.</summary>
    internal ColumnSums SumWithNoise(IEnumerable<string> patients, DrawSource draws)
    {
        // A patient who stands in for a withdrawn one counts once, or she would set her own bounds.
        var rows = AllCores.Select([.. patients.Distinct().Select(RowsOf).Cast<PooledBag>()], bag => bag.GetRow());
        return NoisySums.Create(rows, input.SummedWidth, draws);
    }

    /// <summary>Gets a patient's tiles, or the row that describes them, as they are.</summary>
    private IBagSource RowsOf(string patient) => bags.GetOrAdd(patient, id =>
    {
        var tiles = TilesOf(id);
        return input.SummedPool is { } pool ? new PooledBag(tiles, pool) : tiles;
    });

    private StoredBag TilesOf(string patient)
    {
        var count = store.Headers(patient).Sum(h => h.Count);
        return new StoredBag(store, patient, input.MaxTiles > 0 ? Math.Min(input.MaxTiles, count) : count, Contract.Dimension);
    }

    /// <summary>The bags under one scale. Tiles and pooled rows belong to all scales.</summary>
    private sealed class Scaling(BagInput input, Standardiser? scale)
    {
        private readonly Dictionary<IBagSource, PatientBag> scaled = [];
        private readonly Standardiser? withShares = scale is null ? null : input.AddShares(scale);
        private readonly double[]? cuts = input.HasShares ? [.. input.GetShareCuts(scale!)] : null;

        public bool Matches(Standardiser? other) => scale is null || other is null ? scale == other
            : scale.Mean.SequenceEqual(other.Mean) && scale.Deviation.SequenceEqual(other.Deviation);

        public PatientBag Apply(IBagSource rows)
        {
            if (!scaled.TryGetValue(rows, out var bag))
                scaled.Add(rows, bag = new PatientBag(cuts is null ? rows : ((PooledBag)rows).WithShares(cuts), withShares));
            return bag;
        }
    }
}
