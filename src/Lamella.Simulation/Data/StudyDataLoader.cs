namespace Lamella.Simulation;

/// <summary>Loads tables and bags as training examples, separately for each site.</summary>
/// <param name="progress">Receives the progress of reading bags; may be null.</param>
internal sealed class StudyDataLoader(Study study, ISimulationProgress? progress = null)
{
    private readonly StudyProtocol protocol = study.Protocol;
    private readonly List<SiteDataLoader> loaders =
        [.. study.Protocol.Sites.OrderBy(s => s.Id).Select(s => new SiteDataLoader(study.Protocol, s, study.Sites[s.Id]))];

    /// <summary>Loads every site for a seed, and checks that they match.</summary>
    public StudyData Load(ulong seed)
    {
        var cohorts = loaders.ConvertAll(l => (Loader: l, Cohort: l.ReadCohort(seed)));
        RequirePatientsOfOneSite(cohorts);
        foreach (var (loader, cohort) in cohorts)
            loader.OpenBags(cohort);
        RequireOneContract();

        var sites = LoadEach($"Loading data, seed {seed}", cohorts,
            c => RepeatedSums.Apply(c.Loader.Load(c.Cohort, seed), c.Loader, protocol));
        var sums = sites.Select(s => s.Sums).OfType<ColumnSums>().ToList();
        var totals = study.ReadScaling() ?? (sums.Count == 0 ? null : ColumnSums.Add(sums, sums[0].Count.Length));
        var scaled = AllCores.Select(sites, s => s.WithTotals(totals));
        return new StudyData([.. sites.Select((s, i) => new StudySite(cohorts[i].Cohort, s, scaled[i]))],
            protocol.Inputs.Standardise != Standardisation.Federated ? null
                : Standardiser.FromSums([totals!.Slice(..CovariateLayout.Numbers(protocol).Length)]), loaders[0].Contract)
        {
            Totals = totals,
        };
    }

    /// <summary>Validates, pools and averages every bag on all cores, so that training and the report need not wait for it.</summary>
    public void PrepareBags(IEnumerable<StudyData> seeds, CancellationToken cancellation)
    {
        var patients = seeds.SelectMany(d => d.Sites).SelectMany(s => s.Train.Concat(s.Validation).Concat(s.Patients.Predicted));
        LoadEach("Reading bags", [.. patients.Select(p => p.Bag).OfType<PatientBag>().GroupBy(bag => bag.Tiles)], scalings =>
        {
            cancellation.ThrowIfCancellationRequested();
            foreach (var bag in scalings.Distinct())
                bag.GetMean();
            return scalings;
        });
    }

    /// <summary>Loads items on all cores, with progress. Tables alone need neither.</summary>
    private List<TResult> LoadEach<T, TResult>(string stage, List<T> items, Func<T, TResult> load)
    {
        if (protocol.Inputs.Bags is null)
            return [.. items.Select(load)];
        var (gate, done) = (new Lock(), 0);
        progress?.OnLoading(stage, 0, items.Count);
        return AllCores.Select(items, item =>
        {
            var loaded = load(item);
            lock (gate)
                progress?.OnLoading(stage, ++done, items.Count);
            return loaded;
        });
    }

    private void RequireOneContract()
    {
        var first = loaders[0];
        foreach (var loader in loaders)
            ContractCheck.Require(loader, protocol, study.File);

        foreach (var other in loaders.Skip(1).Where(l => l.Contract is not null))
        {
            if (first.Contract!.FirstDifference(other.Contract!) is { } field)
                throw SiteDataLoader.CreateMismatchException(
                    $"Site {other.Site.Id} differs from site {first.Site.Id} in {field}: bags were made with another feature contract.");
        }
    }

    /// <summary>Checks that sites with a common table do not share rows: one would test on the other's training patients.</summary>
    private static void RequirePatientsOfOneSite(List<(SiteDataLoader Loader, Cohort Cohort)> cohorts)
    {
        var readers = new Dictionary<(string File, string Sheet, int Line), SiteId>();
        foreach (var (loader, cohort) in cohorts)
        {
            // A cohort that a roster gives was checked when its study began.
            if (cohort.Tables is not { Tables: [var table, ..] } joined)
                continue;

            var file = Path.GetFullPath(Path.Combine(loader.Source.Folder, table.Map.File));
            foreach (var row in cohort.Patients.SelectMany(patient => joined.RowsOf(table, patient.Id)))
            {
                var place = (file, table.Sheet, row.Line);
                if (readers.TryAdd(place, cohort.Site))
                    continue;

                throw new LamellaException(ErrorCodes.PatientInTwoSplits,
                    $"Sites {readers[place]} and {cohort.Site} read the same patients from {Path.GetFileName(file)}.",
                    "Separate the sites' rows with 'where' in their maps.");
            }
        }
    }
}
