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

    private readonly List<DraftHospital> hospitals;
    private readonly List<string> notes = [];

    /// <exception cref="LamellaException">An external hospital is unknown, or none is left to train.</exception>
    public DraftSizes(DraftBasis basis, DraftOptions options)
    {
        var (builder, counted) = (new DraftBuilder(basis, options), basis.Hospitals.ToLookup(h => h.All > 0));
        hospitals = WithoutExternal([.. counted[true]], options.External);
        var (wanted, chooses) =
            (builder.WantedRounds, builder.HasNetwork && DraftBuilder.ValidationShare * hospitals.Sum(h => h.All) >= MinToChoose);
        var study = builder.Build(isMasked: true, chooses, [.. wanted.Select(_ => LbfgsSpec.MaxRounds)])
            with
        { Sites = [.. hospitals.Select(h => new SiteSpec(h.Id, SiteRole.Train, h.Name))] };
        var (required, training) = (study, FindTraining(study));
        if (training.Count is < SecureAggregationSpec.UsualMinSites or > FixedPoint.MaxSites)
        {
            var fewest = LbfgsSpec.MinUsefulRounds * wanted.Length;
            var candidates = Enumerable.Range(fewest, wanted.Sum() - fewest + 1)
                .Select(total => builder.Build(isMasked: false, chooses, Share(total, wanted))).ToList();
            required = candidates.Take((wanted.Length > 1 ? UsualRoundsOfTwo : UsualRounds) - fewest + 1)
                .LastOrDefault(LeavesAFederation, candidates[0]);
            training = FindTraining(required);
            study = candidates.Last(candidate => training.TrueForAll(h => IsAdmitted(candidate, h)));
        }

        CanDeploy = training.Count > 0;
        var testing = CanDeploy ? hospitals.Except(training).ToList() : [];
        var certain = training.Count(h => !h.MayBeEmpty);
        var canLoseOne = study.Plan.Sum.IsMasked && training.Count > SecureAggregationSpec.UsualMinSites;
        Protocol = study with
        {
            Sites = [.. counted[true].Select(h =>
                new SiteSpec(h.Id, hospitals.Contains(h) && !testing.Contains(h) ? SiteRole.Train : SiteRole.External, h.Name))],
            Quorum = new() { Sites = canLoseOne ? Math.Clamp(certain, SecureAggregationSpec.UsualMinSites, training.Count - 1) : 0 },
        };

        var size = $"{Enumerable.Range(1, int.MaxValue).First(patients => IsAdmitted(required, patients))} training patients";
        if (counted[false].Any())
            notes.Add($"Left out, because no {(study.Include is null ? "" : "included ")}patient has an outcome"
                + $"{(basis.HasSplitColumn ? " and a mark for training or testing" : "")}: {Names(counted[false])}.");
        if (!CanDeploy)
            notes.Add($"No hospital has the {size} that the starting policy needs for this study, so it can only be simulated.");
        if (testing.Count > 0)
            notes.Add($"Test-only (role: external), because the starting policy needs {size} for this study: {Names(testing)}.");
        if (CanDeploy)
            notes.AddRange(ListObjections(Protocol));
    }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets whether any hospital is large enough to train under the starting policy.</summary>
    public bool CanDeploy { get; }

    /// <summary>Gets sentences that name the hospitals which cannot take part in full, and what else the policy objects to.</summary>
    public IReadOnlyList<string> Notes => notes;

    public static IEnumerable<string> ListObjections(StudyProtocol study) =>
        PolicyObjections.OfProtocol(StartingPolicy.Value, study).Select(o => $"The starting policy objects: {o.Reason}. {o.Remedy}");

    private static List<DraftHospital> WithoutExternal(List<DraftHospital> all, IReadOnlyList<string> external)
    {
        DraftHospital? Find(string name) =>
            all.Find(h => h.Id.Value == name || h.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        var rest = all.Except(external.SelectMany(given => Find(given) is null ? given.Split(',', StringSplitOptions.TrimEntries) : [given])
            .Select(name => Find(name) ?? throw new LamellaException(ErrorCodes.UsageWrong,
                $"--external names '{name}', which is no hospital with patients in this study.", $"Choose from: {Names(all)}."))).ToList();
        return rest.Count > 0 || all.Count == 0 ? rest : throw new LamellaException(ErrorCodes.UsageWrong,
            "--external names every hospital, so none would train.", "Name fewer hospitals.");
    }

    /// <summary>Divides rounds between regressions: both get half, and what one does not need goes to the other.</summary>
    private static ImmutableArray<int> Share(int total, ImmutableArray<int> wanted) => wanted is [var table, var slides]
        && Math.Min(table, Math.Max(total / 2, total - slides)) is var first ? [first, total - first] : [total];

    private static string Names(IEnumerable<DraftHospital> some) => string.Join(", ", some.Select(h => h.Id));

    private static bool IsAdmitted(StudyProtocol study, long trained) => trained > 0 && !PolicyObjections
        .OfHospital(StartingPolicy.Value, study, default, trained, study.Plan.ExposesRows(trained) ? (int)trained : 0).Any();

    private static bool IsAdmitted(StudyProtocol study, DraftHospital hospital)
    {
        var drawn = study.Split switch
        {
            SeededSplit split => hospital.All - (int)Math.Ceiling(hospital.All * split.TestShare),
            ColumnSplit => hospital.MarkedTrain,
            _ => hospital.All,
        };
        return IsAdmitted(study, drawn - (study.Split.ValidationShare is null ? study.Plan.CountSetAside(drawn)
            : study.Split.CountValidation(hospital.All, study.Reporting.MinimumCell)));
    }

    private List<DraftHospital> FindTraining(StudyProtocol study) => hospitals.FindAll(hospital => IsAdmitted(study, hospital));

    private bool LeavesAFederation(StudyProtocol study) => FindTraining(study) is var training
        && training.Count >= Math.Min(2, hospitals.Count) && 2 * training.Sum(h => h.All) >= hospitals.Sum(h => h.All);
}
