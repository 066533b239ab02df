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

    private readonly List<Hospital> hospitals;
    private readonly List<string> notes = [];

    /// <param name="external">The names or ids of the hospitals that the author holds out.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.UsageWrong"/>: one is unknown, or none is left to train.</exception>
    public DraftSizes(DraftPlan plan, DraftBuilder builder, IReadOnlyList<string> external)
    {
        var counted = plan.Sites.Select(s => Count(plan, s.Id, s.Table, s.Cell)).ToLookup(h => h.All > 0);
        hospitals = WithoutExternal([.. counted[true]], external);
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
        var canLoseOne = study.Plan.Sum.IsMasked && training.Count > SecureAggregationSpec.UsualMinSites;
        Protocol = study with
        {
            Sites = [.. counted[true].Select(h =>
                new SiteSpec(h.Id, hospitals.Contains(h) && !testing.Contains(h) ? SiteRole.Train : SiteRole.External, h.Name))],
            Quorum = new() { Sites = canLoseOne ? training.Count - 1 : 0 },
        };

        var size = $"{Enumerable.Range(1, int.MaxValue).First(patients => IsAdmitted(required, patients))} training patients";
        if (counted[false].Any())
            notes.Add($"Left out, because no {(study.Include is null ? "" : "included ")}patient has an outcome: {Names(counted[false])}.");
        if (!CanDeploy)
            notes.Add($"No hospital has the {size} that the starting policy needs for this study, so it can only be simulated.");
        if (testing.Count > 0)
            notes.Add($"Test-only (role: external), because the starting policy needs {size} for this study: {Names(testing)}.");
        if (CanDeploy)
            notes.AddRange(PolicyObjections.OfProtocol(StartingPolicy.Value, Protocol)
                .Select(o => $"The starting policy objects: {o.Reason}. {o.Remedy}"));
    }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets whether any hospital is large enough to train under the starting policy.</summary>
    public bool CanDeploy { get; }

    /// <summary>Gets sentences that name the hospitals which cannot take part in full, and what else the policy objects to.</summary>
    public IReadOnlyList<string> Notes => notes;

    private static List<Hospital> WithoutExternal(List<Hospital> all, IReadOnlyList<string> external)
    {
        Hospital? Find(string name) => all.Find(h => h.Id.Value == name || h.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        var rest = all.Except(external.SelectMany(given => Find(given) is null ? given.Split(',', StringSplitOptions.TrimEntries) : [given])
            .Select(name => Find(name) ?? throw new LamellaException(ErrorCodes.UsageWrong,
                $"--external names '{name}', which is no hospital with patients in this study.", $"Choose from: {Names(all)}."))).ToList();
        return rest.Count > 0 || all.Count == 0 ? rest : throw new LamellaException(ErrorCodes.UsageWrong,
            "--external names every hospital, so none would train.", "Name fewer hospitals.");
    }

    /// <summary>Divides rounds between regressions: both get half, and what one does not need goes to the other.</summary>
    private static ImmutableArray<int> Share(int total, ImmutableArray<int> wanted) => wanted is [var table, var slides]
        && Math.Min(table, Math.Max(total / 2, total - slides)) is var first ? [first, total - first] : [total];

    private static string Names(IEnumerable<Hospital> some) => string.Join(", ", some.Select(h => h.Id));

    private static bool IsAdmitted(StudyProtocol study, long trained) => trained > 0 && !PolicyObjections
        .OfHospital(StartingPolicy.Value, study, default, trained, study.Plan.ExposesRows(trained) ? (int)trained : 0).Any();

    private static bool IsAdmitted(StudyProtocol study, Hospital hospital)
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

    private static Hospital Count(DraftPlan plan, string id, DraftTable table, string cell)
    {
        DraftColumn Own(DraftColumn common) => CommonColumns.Named(table, common.Name)!;
        var outcomes = new[] { plan.Outcome, plan.Time, plan.Event }.OfType<DraftColumn>()
            .Select(c => (Own(c).Cells, Missing: DraftGuess.Missing(c))).ToList();
        var isInDoubt = plan.HasDoubtfulCriterion(plan.HospitalOf(table, cell));
        var rows = plan.PatientOf(table).Cells.Index().Where(row => (plan.Site is null || plan.Site.Cells[row.Index] == cell)
            && (isInDoubt || plan.Criteria.Includes(table, row.Index))
            && outcomes.TrueForAll(o => o.Cells[row.Index] is { Length: > 0 } value && !o.Missing.Contains(value)))
            .DistinctBy(row => row.Item).ToList();
        return new Hospital(new SiteId(id), cell, rows.Count, plan.Split is { } column && Own(column) is var split
            ? rows.Count(row => CodeNormaliser.KeyOf(split.Cells[row.Index]) == "train") : 0);
    }

    private List<Hospital> FindTraining(StudyProtocol study) => hospitals.FindAll(hospital => IsAdmitted(study, hospital));

    private bool LeavesAFederation(StudyProtocol study) => FindTraining(study) is var training
        && training.Count >= Math.Min(2, hospitals.Count) && 2 * training.Sum(h => h.All) >= hospitals.Sum(h => h.All);

    /// <param name="All">Its included patients with an outcome.</param>
    /// <param name="MarkedTrain">Those of them whom a column of the table marks for training.</param>
    private sealed record Hospital(SiteId Id, string Name, int All, int MarkedTrain);
}
