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

    /// <summary>Opens the bags of the slides that a cohort uses, and reads its patients' headers.</summary>
    /// <param name="site">The site that messages name; null outside a study.</param>
    public static SiteBags Open(Cohort cohort, SiteId? site, SiteSource source, BagInput input, ulong seed)
    {
        if (source.Map.Bags.Length == 0)
            throw new LamellaException(ErrorCodes.MapInvalid, $"{Name(site)}The model uses feature bags, but "
                + $"{source.MapFile} has no 'bags' entry.", "Add 'bags: FOLDER' to the map.");

        var patients = cohort.Patients.Select(patient => patient.Id).ToHashSet();
        var used = cohort.Slides.Where(slide => slide.IsUsed).ToList();
        if (used.Count == 0 && cohort.Slides.Any(slide => patients.Contains(slide.Patient)))
        {
            var fault = $"{Name(site)}No slide is selected. {string.Join(' ', SlideSelection.DescribeLeftOut(cohort.Slides))}";
            throw new LamellaException(ErrorCodes.CohortEmpty, fault, "Check 'where' in the site's map, and the slides' rows.");
        }

        var folder = Path.Combine(source.Folder, source.Map.Bags);
        var store = BagStore.Open(folder, new BagStoreOptions
        {
            Bags = used.ConvertAll(slide => new BagOfPatient(slide.BagFile, slide.Patient)),
            MaxTiles = input.MaxTiles,
            Seed = seed,
            Reading = BagReadOptions.Of(source.Map),
            CacheBytes = 0,
        });
        try
        {
            if (input.DeclaredContract is { } declared)
                DeclaredBags.Require(folder, source.Map, declared, "the study");

            // A hospital may have nobody in the test set. Its bags must match the others' all the same.
            return new SiteBags(store, input, store.RequireOneContract(patients.Count > 0 ? patients : store.Patients));
        }
        catch (LamellaException fault)
        {
            throw new LamellaException(fault.Code, Name(site) + fault.Fault, fault.Remedy, fault) { Step = fault.Step };
        }
    }

    /// <summary>Reads the headers of a patient's bags.</summary>
    public IReadOnlyList<BagHeader> ReadHeaders(string patient) => store.Headers(patient);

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
