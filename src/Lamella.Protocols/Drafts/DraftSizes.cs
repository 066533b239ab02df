namespace Lamella.Protocols;

/// <summary>
/// Gives each hospital of a draft its role. A hospital trains unless the author or the table's marks hold it out, or the starting policy
/// finds it too small. A single patient is enough with a guarantee, or among three hospitals that have enough without the largest.
/// </summary>
internal sealed class DraftSizes
{
    private readonly DraftBasis basis;

    /// <summary>The hospitals that the author holds out.</summary>
    private readonly List<DraftHospital> external;

    /// <summary>The other hospitals that have patients for training.</summary>
    private readonly List<DraftHospital> candidates;

    private readonly List<DraftHospital> training;

    /// <exception cref="LamellaException">An external hospital is unknown, or none is left to train.</exception>
    public DraftSizes(DraftBasis basis, DraftOptions options)
    {
        this.basis = basis;
        ExternalEpsilon = options.ExternalEpsilon;
        var builder = new DraftBuilder(basis, options);
        external = FindExternal([.. basis.Hospitals.Where(hospital => hospital.All > 0)], options.External);
        candidates = [.. basis.Hospitals.Except(external).Where(hospital => hospital.ForTraining > 0)];
        if (candidates.Count == 0 && external.Count > 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "Every hospital that could train only tests the model, so none would train.",
                "Name fewer hospitals.");

        var largest = candidates.OrderByDescending(hospital => hospital.ForTraining).Take(FixedPoint.MaxSites).ToList();
        var study = builder.Build(ListSites(largest));
        if (study.OneComputer is true)
        {
            training = largest;
            Protocol = study with { Split = WithExternal(study.Split) };
            Notes = [.. DescribeMarks(), .. DescribeUntrained()];
            return;
        }

        var admitted = largest.FindAll(hospital => IsAdmitted(study, hospital));
        if (basis.IsForRealHospitals && !CanTrainTogether(study, admitted))
        {
            admitted = largest.FindAll(hospital => hospital.ForTraining >= StartingPolicy.Value.MinPatients);
            CanDeploy = admitted.Count > 0;
        }
        else
        {
            CanDeploy = CanTrainTogether(study, admitted);
        }

        // If the policy admits too few, all hospitals can still train in a simulation.
        training = CanDeploy ? admitted : largest;
        if (training.Count < largest.Count)
            study = builder.Build(ListSites(training));
        var quorum = ChooseQuorum(training.Count, certain: training.Count(hospital => !hospital.MayBeEmpty));
        Protocol = study with { Split = WithExternal(study.Split), Quorum = new QuorumSpec { Sites = quorum } };
        Notes = [.. DescribeMarks(), .. DescribeSizes()];
    }

    /// <inheritdoc cref="DraftOptions.ExternalEpsilon"/>
    public double? ExternalEpsilon { get; }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets whether the hospitals have enough patients to train under the starting policy.</summary>
    public bool CanDeploy { get; }

    /// <summary>Gets sentences that name the hospitals which cannot take part in full, and what else the policy objects to.</summary>
    public IReadOnlyList<string> Notes { get; }

    public static IEnumerable<string> ListObjections(StudyProtocol study) =>
        PolicyObjections.OfProtocol(StartingPolicy.Agreed, study).Select(o => $"The starting policy objects: {o.Reason}. {o.Remedy}");

    /// <summary>A study may lose one hospital, or all that may have no patients, as long as the masks still hide the others.</summary>
    /// <returns>The hospitals that it needs; 0 for all.</returns>
    public static int ChooseQuorum(int training, int certain) =>
        training <= SecureAggregationSpec.UsualMinSites ? 0 : Math.Clamp(certain, SecureAggregationSpec.UsualMinSites, training - 1);

    private static List<DraftHospital> FindExternal(List<DraftHospital> all, IReadOnlyList<string> names)
    {
        var found = new List<DraftHospital>();
        foreach (var name in names.SelectMany(SplitNames))
        {
            var hospital = Find(name) ?? throw new LamellaException(ErrorCodes.UsageWrong,
                $"'{name}' is to test only, but is no hospital with patients in this study.", $"Choose from: {Names(all)}.");
            found.Add(hospital);
        }
        return all.FindAll(found.Contains);

        DraftHospital? Find(string name) => all.Find(h => h.Id.Value == name || h.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

        // A comma separates names, unless it is a part of one.
        string[] SplitNames(string given) => Find(given) is null ? given.Split(',', StringSplitOptions.TrimEntries) : [given];
    }

    private static string Names(IEnumerable<DraftHospital> some) => string.Join(", ", some.Select(h => h.Id));

    /// <summary>With a guarantee, a policy judges the rounded number that the hospital reports.</summary>
    private static long CountReported(StudyProtocol study, DraftHospital hospital) =>
        study.Plan.RoundsCounts ? PrivacySpec.RoundUp(hospital.ForTraining) : hospital.ForTraining;

    private static bool IsAdmitted(StudyProtocol study, DraftHospital hospital) =>
        PolicyObjections.CheckPatients(StartingPolicy.Value, study, CountReported(study, hospital)) is null;

    private static bool CanTrainTogether(StudyProtocol study, List<DraftHospital> admitted)
    {
        if (!PolicyObjections.CountsSum(StartingPolicy.Value, study))
            return admitted.Count > 0;
        return PolicyObjections.CheckSum(StartingPolicy.Value, admitted.ConvertAll(hospital => (long)hospital.ForTraining)) is null;
    }

    private ImmutableArray<SiteSpec> ListSites(List<DraftHospital> trainers)
    {
        var sites = new List<SiteSpec>();
        foreach (var hospital in basis.Hospitals)
        {
            if (trainers.Contains(hospital))
                sites.Add(new SiteSpec(hospital.Id, SiteRole.Train, hospital.Name));
            else if (hospital.ForTesting > 0 || external.Contains(hospital))
                sites.Add(new SiteSpec(hospital.Id, SiteRole.External, hospital.Name));
        }
        return [.. sites];
    }

    /// <summary>Keeps the hospitals that the author holds out apart from a table's test set.</summary>
    private SplitSpec WithExternal(SplitSpec split)
    {
        if (split is not CrossValidation { TestSet: true, TestShare: null } folds || external.Count == 0)
            return split;
        return folds with { OutsideTestSet = [.. external.Select(hospital => hospital.Id)] };
    }

    /// <summary>Names the hospitals whose role follows from their patients' outcomes and marks.</summary>
    private IEnumerable<string> DescribeMarks()
    {
        var withoutTraining = basis.Hospitals.Except(external).Except(candidates).ToList();
        var empty = withoutTraining.FindAll(hospital => hospital.ForTesting <= 0);
        if (empty.Count > 0)
        {
            var patient = basis.Include is null ? "patient" : "included patient";
            var needed = basis.HasSplitColumn ? "an outcome and a mark for training or testing" : "an outcome";
            yield return $"Left out, because no {patient} has {needed}: {Names(empty)}.";
        }

        var testing = withoutTraining.Except(empty).ToList();
        if (testing.Count > 0)
            yield return $"In the test set only (role: external), because no patient is marked for training: {Names(testing)}.";
        if (basis.HasSplitColumn && external.Count > 0)
            yield return $"Reported apart from the test set, with all patients whatever their marks (--external): {Names(external)}.";
    }

    /// <summary>Names the hospitals that are too small to train, and what else the policy objects to.</summary>
    private IEnumerable<string> DescribeSizes()
    {
        var size = $"{StartingPolicy.Value.MinPatients} training patients";
        if (!CanDeploy)
        {
            var hasLarge = candidates.Exists(hospital => hospital.ForTraining >= StartingPolicy.Value.MinPatients);
            yield return hasLarge
                ? $"The starting policy needs {size} beside those of the largest hospital, so the study can only be simulated."
                : $"No hospital has the {size} that the starting policy needs for this study, so it can only be simulated.";
            yield break;
        }

        foreach (var note in DescribeUntrained().Concat(ListObjections(Protocol)))
            yield return note;
    }

    private IEnumerable<string> DescribeUntrained()
    {
        var reason = candidates.Count > FixedPoint.MaxSites
            ? $"secure aggregation lets only the {FixedPoint.MaxSites} largest hospitals train"
            : $"the starting policy needs {StartingPolicy.Value.MinPatients} training patients for this study";
        var tooSmall = candidates.Except(training).ToList();
        var testing = tooSmall.FindAll(hospital => hospital.ForTesting > 0);
        if (testing.Count > 0)
            yield return $"Test-only (role: external), because {reason}: {Names(testing)}.";
        if (tooSmall.Count > 0 && basis.HasSplitColumn)
            yield return $"The patients marked for training at {Names(tooSmall)} are left out, because {reason}.";
    }
}
