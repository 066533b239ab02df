namespace Lamella.Protocols;

/// <summary>
/// Fits a draft to the sizes of its hospitals, by asking the starting policy about each protocol that it could be. Where three hospitals
/// can train, updates are masked. Otherwise the smallest hospital that trains sets the rounds, and one that is smaller still only tests.
/// </summary>
internal sealed class DraftSizes
{
    /// <summary>With fewer validation patients, chance decides between two models, and training misses these patients.</summary>
    private const int MinToChoose = 30;

    /// <summary>The rounds of one regression and of two without masks; fewer only where most patients could not train otherwise.</summary>
    private const int UsualRounds = 18, UsualRoundsOfTwo = 28;

    private readonly DraftBuilder builder;

    /// <summary>The hospitals that have patients, and that the author has not held out.</summary>
    private readonly List<DraftHospital> hospitals;

    /// <exception cref="LamellaException">An external hospital is unknown, or none is left to train.</exception>
    public DraftSizes(DraftBasis basis, DraftOptions options)
    {
        builder = new DraftBuilder(basis, options);
        var withPatients = basis.Hospitals.Where(hospital => hospital.All > 0).ToList();
        hospitals = WithoutExternal(withPatients, options.External);

        var design = TryWithMasks() ?? DesignWithoutMasks();
        CanDeploy = design.Training.Count > 0;

        // If the policy admits nobody, all hospitals can still train in a simulation.
        var training = CanDeploy ? design.Training : hospitals;
        Protocol = design.Study with { Sites = ListSites(withPatients, training), Quorum = ChooseQuorum(design) };
        Notes = [.. ListNotes(basis, design)];
    }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets whether any hospital is large enough to train under the starting policy.</summary>
    public bool CanDeploy { get; }

    /// <summary>Gets sentences that name the hospitals which cannot take part in full, and what else the policy objects to.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>Gets whether there is a choice between models, and enough patients to make it on a validation set.</summary>
    private bool CanValidate => builder.Models.HasNetwork && DraftBuilder.ValidationShare * hospitals.Sum(h => h.All) >= MinToChoose;

    public static IEnumerable<string> ListObjections(StudyProtocol study) =>
        PolicyObjections.OfProtocol(StartingPolicy.Value, study).Select(o => $"The starting policy objects: {o.Reason}. {o.Remedy}");

    private static List<DraftHospital> WithoutExternal(List<DraftHospital> all, IReadOnlyList<string> external)
    {
        var rest = all.ToList();
        foreach (var name in external.SelectMany(SplitNames))
        {
            var hospital = Find(name) ?? throw new LamellaException(ErrorCodes.UsageWrong,
                $"--external names '{name}', which is no hospital with patients in this study.", $"Choose from: {Names(all)}.");
            rest.Remove(hospital);
        }

        if (rest.Count == 0 && all.Count > 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "--external names every hospital, so none would train.",
                "Name fewer hospitals.");
        return rest;

        DraftHospital? Find(string name) => all.Find(h => h.Id.Value == name || h.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

        // A comma separates names, unless it is a part of one.
        string[] SplitNames(string given) => Find(given) is null ? given.Split(',', StringSplitOptions.TrimEntries) : [given];
    }

    private static ImmutableArray<SiteSpec> ListSites(List<DraftHospital> all, List<DraftHospital> training) =>
        [.. all.Select(h => new SiteSpec(h.Id, training.Contains(h) ? SiteRole.Train : SiteRole.External, h.Name))];

    /// <summary>A masked study may lose one hospital, or all that may have no patients, as long as enough remain for the masks.</summary>
    private static QuorumSpec ChooseQuorum(Design design)
    {
        var canLoseOne = design.Study.Plan.Sum.IsMasked && design.Training.Count > SecureAggregationSpec.UsualMinSites;
        if (!canLoseOne)
            return new QuorumSpec { Sites = 0 };

        var certain = design.Training.Count(hospital => !hospital.MayBeEmpty);
        return new QuorumSpec { Sites = Math.Clamp(certain, SecureAggregationSpec.UsualMinSites, design.Training.Count - 1) };
    }

    /// <summary>Divides rounds between regressions: both get half, and what one does not need goes to the other.</summary>
    private static ImmutableArray<int> Share(int total, ImmutableArray<int> wanted)
    {
        if (wanted is not [var wantedByTable, var wantedBySlides])
            return [total];

        var offeredToTable = Math.Max(total / 2, total - wantedBySlides);
        var ofTable = Math.Min(wantedByTable, offeredToTable);
        return [ofTable, total - ofTable];
    }

    private static string Names(IEnumerable<DraftHospital> some) => string.Join(", ", some.Select(h => h.Id));

    private static bool IsAdmitted(StudyProtocol study, int trained)
    {
        if (trained <= 0)
            return false;
        var exposed = study.Plan.ExposesRows(trained) ? trained : 0;
        return !PolicyObjections.OfHospital(StartingPolicy.Value, study, default, trained, exposed).Any();
    }

    private static bool IsAdmitted(StudyProtocol study, DraftHospital hospital)
    {
        var forTraining = study.Split switch
        {
            SeededSplit split => hospital.All - (int)Math.Ceiling(hospital.All * split.TestShare),
            ColumnSplit => hospital.MarkedTrain,
            _ => hospital.All,
        };
        var forValidation = study.Split.ValidationShare is null
            ? study.Plan.CountSetAside(forTraining)
            : study.Split.CountValidation(hospital.All, study.Reporting.MinimumCell);
        return IsAdmitted(study, forTraining - forValidation);
    }

    /// <summary>Designs a masked study; null if too few or too many hospitals could train in it.</summary>
    private Design? TryWithMasks()
    {
        // A masked fit ends when it has converged, so it gets all the rounds that there are.
        var rounds = builder.Models.ListWantedRounds().Select(_ => LbfgsSpec.MaxRounds);
        var study = builder.Build(isMasked: true, CanValidate, [.. rounds]) with { Sites = ListSites(hospitals, training: hospitals) };
        var training = FindTraining(study);
        if (training.Count is < SecureAggregationSpec.UsualMinSites or > FixedPoint.MaxSites)
            return null;
        return new Design(study, Admitting: study, training);
    }

    /// <summary>Exact gradients expose a hospital that has no more patients than rounds, so more rounds admit fewer hospitals.</summary>
    private Design DesignWithoutMasks()
    {
        // 1. List a protocol for each total of rounds, from the fewest that are useful to all that are wanted.
        var wanted = builder.Models.ListWantedRounds();
        var fewest = LbfgsSpec.MinUsefulRounds * wanted.Length;
        var candidates = new List<StudyProtocol>();
        for (var total = fewest; total <= wanted.Sum(); total++)
            candidates.Add(builder.Build(isMasked: false, CanValidate, Share(total, wanted)));

        // 2. The usual rounds decide who trains. Fewer decide if these would leave no federation.
        var usual = wanted.Length > 1 ? UsualRoundsOfTwo : UsualRounds;
        var admitting = candidates.Take(usual - fewest + 1).LastOrDefault(LeavesAFederation, candidates[0]);
        var training = FindTraining(admitting);

        // 3. Take as many rounds as all of these hospitals can bear.
        var study = candidates.Last(candidate => training.TrueForAll(hospital => IsAdmitted(candidate, hospital)));
        return new Design(study, admitting, training);
    }

    private List<DraftHospital> FindTraining(StudyProtocol study) => hospitals.FindAll(hospital => IsAdmitted(study, hospital));

    private bool LeavesAFederation(StudyProtocol study)
    {
        var training = FindTraining(study);
        var keepsHalfOfPatients = 2 * training.Sum(h => h.All) >= hospitals.Sum(h => h.All);
        return keepsHalfOfPatients && training.Count >= Math.Min(2, hospitals.Count);
    }

    private IEnumerable<string> ListNotes(DraftBasis basis, Design design)
    {
        var empty = basis.Hospitals.Where(hospital => hospital.All <= 0).ToList();
        if (empty.Count > 0)
        {
            var patient = basis.Include is null ? "patient" : "included patient";
            var needed = basis.HasSplitColumn ? "an outcome and a mark for training or testing" : "an outcome";
            yield return $"Left out, because no {patient} has {needed}: {Names(empty)}.";
        }

        var fewestAdmitted = Enumerable.Range(1, int.MaxValue).First(patients => IsAdmitted(design.Admitting, patients));
        var size = $"{fewestAdmitted} training patients";
        if (!CanDeploy)
        {
            yield return $"No hospital has the {size} that the starting policy needs for this study, so it can only be simulated.";
            yield break;
        }

        var tooSmall = hospitals.Except(design.Training).ToList();
        if (tooSmall.Count > 0)
            yield return $"Test-only (role: external), because the starting policy needs {size} for this study: {Names(tooSmall)}.";
        foreach (var objection in ListObjections(Protocol))
            yield return objection;
    }

    /// <param name="Admitting">The protocol that decided who trains. It may have fewer rounds than the study.</param>
    private sealed record Design(StudyProtocol Study, StudyProtocol Admitting, List<DraftHospital> Training);
}
