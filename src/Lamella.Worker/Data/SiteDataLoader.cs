namespace Lamella.Worker;

/// <summary>Converts a site's tables and bags into training examples, for deployed sites and simulations.</summary>
/// <param name="source">The location of its data.</param>
internal sealed class SiteDataLoader(StudyProtocol protocol, SiteSpec site, SiteSource source)
{
    private readonly DrawSource draws = new(site.Id.Value, source.Secret);
    private SiteBags? bags, summedBags;
    private ColumnSums? tileSums;

    public SiteSpec Site => site;

    /// <summary>Gets the location of its data.</summary>
    public SiteSource Source => source;

    /// <summary>Gets the contract of its bags; null before they are opened, and in a study without bags.</summary>
    public FeatureContract? Contract => bags?.Contract;

    /// <summary>Reads and checks the data of a single site.</summary>
    /// <exception cref="LamellaException">The tables or bags are missing or invalid.</exception>
    public SiteData Load(ulong seed)
    {
        var cohort = ReadCohort(seed);
        OpenBags(cohort);
        RequireContract();
        return Load(cohort, seed);
    }

    /// <summary>Reads the site's patients, split into training and test sets for a seed.</summary>
    public Cohort ReadCohort(ulong seed)
    {
        // The models of one study differ only in the variables and the slides that they read.
        var read = string.Join('\n', [.. protocol.Inputs.Clinical, "", .. protocol.Analyses?.ListVariables() ?? []]);
        var key = new CohortKey(source, site.Id, seed, read, HasSlides: protocol.Inputs.Bags is not null);
        return source.Cohorts?.GetOrAdd(key, _ => ReadTables(seed)) ?? ReadTables(seed);
    }

    /// <summary>Makes the roster of the study, whose whole protocol this loader must have.</summary>
    /// <param name="key">The key of its pseudonyms.</param>
    internal Roster CreateRoster(byte[] key, IEnumerable<ulong> seeds)
    {
        var everybody = new SiteDataLoader(protocol, site, source with { Map = source.Map with { Without = [] }, Roster = null });
        var roster = RosterWriter.Create(key, [.. seeds.Select(seed => (seed, everybody.ReadCohort(seed)))]);
        return source.Map.Without.Aggregate(roster, (rest, patient) => rest.Without(patient));
    }

    /// <summary>Gets the numbers of patients that the site reports.</summary>
    public PatientCounts GetReportedCounts(Cohort cohort)
    {
        // A hospital whose lots have put everybody into the test set must look like one with a patient who trains.
        var training = Math.Max(cohort.Drawn.Length - Aside(cohort), Math.Min(1, cohort.DrawnHeldOut.Length));
        return new((int)protocol.Plan.Recipe.ReportPatients(training, draws), Aside(cohort), cohort.DrawnTests.Length);
    }

    /// <summary>Opens the bags on the first call, if the study uses any. All seeds share them.</summary>
    public void OpenBags(Cohort cohort)
    {
        if (protocol.Inputs.Bags is not { } input || bags is not null)
            return;
        var open = source.OpenBags ?? [];
        (bags, summedBags) = (Open(input), Open(input.AsSummed()));

        SiteBags Open(BagInput pooled) =>
            open.GetOrAdd(string.Join(',', pooled.Pool ?? []), _ => SiteBags.Open(cohort, site.Id, source, pooled, protocol.Seeds[0]));
    }

    /// <summary>Lists the signs that a cohort's open bags were made in different ways.</summary>
    internal IEnumerable<string> ListBagNotes(Cohort cohort) =>
        bags is null ? [] : BagNotes.Of([.. cohort.Patients.SelectMany(patient => bags.ReadHeaders(patient.Id))]);

    /// <summary>Checks that the bags match the protocol.</summary>
    /// <exception cref="LamellaException">The bags have another contract (<see cref="ErrorCodes.ContractMismatch"/>).</exception>
    public void RequireContract()
    {
        if (Contract is { } contract && protocol.Inputs.Bags!.GetContractFault(contract) is { } fault)
            throw CreateMismatchException($"Site {site.Id}: {fault}");
    }

    /// <summary>
    /// Converts a cohort into examples and scales its numbers as the protocol requires. With federated standardisation, each training site
    /// sends the count, sum and sum of squares of its patients' values, and all sites use the resulting mean and standard deviation.
    /// </summary>
    public SiteData Load(Cohort cohort, ulong seed)
    {
        RetiredKeys.RequireReadableInputs(protocol);

        // An external hospital tests the model as a validation would.
        var isValidated = site.Role == SiteRole.External && !protocol.HasOlderTotals;
        var fillsGaps = !isValidated && CovariateEncoder.FillsGaps(protocol, protocol.Plan.HasGuarantee(site.Id));
        var encoder = fillsGaps ? CovariateEncoder.Fit(protocol, cohort) : CovariateEncoder.ForOthers(protocol);
        var folds = cohort.DealFolds?.Invoke(seed);
        var (validation, validated) = (DrawValidation(cohort, seed), DrawValidatedFolds(folds, seed));
        var (clinical, tiles) = (protocol.Inputs.Standardise, protocol.Inputs.Bags?.Standardise);
        var numbers = clinical is Standardisation.Federated ? encoder.Numbers : 0;
        SiteExamples Scaled(ColumnSums? totals)
        {
            var scale = encoder.Standardise(clinical, PatientsOf(cohort), totals is null ? [] : [totals.Slice(..numbers)]);
            var tileScale = tiles switch
            {
                Standardisation.Federated or Standardisation.Reusable or Standardisation.Noisy =>
                    protocol.Inputs.Bags!.GetScale(totals!.Slice(numbers..)),
                Standardisation.Site => Standardiser.FromSums([bags!.Sum(PatientsOf(cohort).Select(p => p.Id))]),
                _ => null,
            };
            Example ToExample(CohortPatient p) =>
                new(p.Id, encoder.Encode(p, scale), bags?.Of(p.Id, tileScale), new Outcome(p.OutcomeValue, p.OutcomeTime))
                {
                    Fold = folds is not null && folds.TryGetValue(p.Id, out var fold) ? fold : null,
                    ValidatedFold = validated.GetValueOrDefault(p.Id),
                };

            return new SiteExamples(
                [.. cohort.Train.Where(p => !validation.Contains(p.Id)).Select(ToExample)],
                [.. cohort.Train.Where(p => validation.Contains(p.Id)).Select(ToExample)])
            {
                Test = [.. cohort.Test.Select(ToExample)],
                HeldOut = [.. cohort.HeldOut.Select(ToExample)],
            };
        }

        // The totals are the same in every round, so the rows are encoded once. Several runs may ask at a time.
        var encoding = new Lock();
        (ColumnSums? Totals, SiteExamples Examples)? last = null;
        SiteExamples WithTotals(ColumnSums? totals)
        {
            if (protocol.Inputs.UsesSums && totals is null)
                throw NoTotals();
            lock (encoding)
            {
                if (last is not { } known || known.Totals?.Sum.SequenceEqual(totals?.Sum ?? []) is false)
                    last = (totals, Scaled(totals));
                return last.Value.Examples;
            }
        }

        return new SiteData(site, draws, GetReportedCounts(cohort), cohort.Notes,
            protocol.Inputs.UsesSums && site.Role == SiteRole.Train ? SumsOf(cohort, encoder) : null, WithTotals)
        {
            Cohort = cohort,
            HasOwnModel = TallyRules.HasOwnModel(protocol, [.. cohort.Train.Select(p => p.OutcomeValue)]),
        };
    }

    private Cohort ReadTables(ulong seed)
    {
        if (source.Roster is { } roster)
            return new RosterReader(roster, protocol, site.Id, source.Map, source.Folder).Read(seed, draws);
        var known = new KnownPatients
        {
            IsCandidate = id => source.Members?.Contains(id) ?? true,
            IsTrained = source.Trained is { } trained ? trained.Contains : null,
            TrainedSlides = source.Trained?.Slides ?? [],
            Earlier = source.Trained?.Earlier,
            Begun = source.Begun,
            Withdrawn = source.Trained?.Withdrawn ?? [],
        };
        return CohortReader.ReadWith(protocol, site.Id, source.Map, source.Folder, seed, draws, known);
    }

    /// <summary>Gets the sums that leave the site; they are the same for every seed, so the tiles are read once.</summary>
    private ColumnSums SumsOf(Cohort cohort, CovariateEncoder encoder)
    {
        var sums = protocol.Inputs.Standardise == Standardisation.Federated
            ? encoder.KnownSums(cohort).WithoutFewerThan(protocol.Reporting.MinimumCell) : new ColumnSums([], [], []);
        if (protocol.Inputs.Bags is not { UsesSums: true })
            return sums;

        var patients = cohort.Summed.Select(p => p.Id);
        tileSums ??= protocol.Inputs.HasNoisySums ? summedBags!.SumWithNoise(patients, draws) : summedBags!.Sum(patients);

        // A scale needs no hospital that is smaller than a cell, and the sums of two attempts could differ by its patients alone.
        return sums.Append(tileSums.WithoutFewerThan(protocol.Reporting.MinimumCell));
    }

    private static ImmutableArray<CohortPatient> PatientsOf(Cohort cohort) => cohort.Train.IsEmpty ? cohort.Test : cohort.Train;

    /// <summary>Creates the error for bags with different contracts.</summary>
    public static LamellaException CreateMismatchException(string fault) =>
        new(ErrorCodes.ContractMismatch, fault, "Extract the bags of all sites with the same contract, so that encoder, resolution "
            + "and tile size are the same.");

    /// <summary>Draws the validation set from all original patients, so that excluding some does not move the others.</summary>
    private ImmutableHashSet<string> DrawValidation(Cohort cohort, ulong seed)
    {
        if (protocol.Split.ValidationShare is not null)
            return cohort.Validation;
        var order = cohort.Drawn.ToArray();
        draws.Open(seed, Purposes.Validation).Shuffle(order.AsSpan());
        return [.. order.Take(Aside(cohort))];
    }

    /// <summary>Draws the fold in which each patient decides about early stopping, if any; never the one that tests the patient.</summary>
    private Dictionary<string, int?> DrawValidatedFolds(IReadOnlyDictionary<string, int>? folds, ulong seed)
    {
        if (folds is null || protocol.Training.EarlyStopping is not { } stopping)
            return [];
        var (stream, count) = (draws.Open(seed, Purposes.Validation), FoldFits.FoldsOf(protocol));
        return folds.OrderBy(p => p.Key, StringComparer.Ordinal).ToDictionary(p => p.Key,
            p => (int)(stream.NextDouble() / Math.Min(stopping.Share, 1.0 / (count - 1))) + 1 is var after && after < count
                ? (p.Value + after) % count : (int?)null);
    }

    /// <summary>Gets the size of the validation set; of several models, the largest.</summary>
    private int Aside(Cohort cohort) => protocol.Split.ValidationShare is not null ? cohort.Validation.Count
        : protocol.Plan.CountSetAside(cohort.Drawn.Length);

    private LamellaException NoTotals() => new(
        ErrorCodes.UpdateRefused, $"Site {site.Id}: the study scales its numbers by totals over all "
            + "sites, and these are missing.", "Complete the run's preparation round first.");
}
