namespace Lamella.Federation;

/// <summary>The figures of patients who are on this computer. They follow from each patient's prediction.</summary>
internal sealed class LocalFigures(StudyProtocol model, StudyTally tally, PatientGroup group) : TalliedFigures(model, tally, group)
{
    private static readonly double[] QuartileShares = [0.25, 0.5, 0.75];

    public override bool HasOnlySize => Patients == 0;

    public override ExactObjection? Objection => null;

    public override int UnhiddenPatients => 0;

    /// <summary>The protocol of an exact record has no smallest cell.</summary>
    public override int SmallestCell => Math.Max(1, Model.Reporting.MinimumCell);

    private TalliedPatients Members => Totals.Patients!;

    public override bool HasEnoughForCurves() => Overall is not null;

    public override ImmutableArray<CharacteristicRow> ReadExactCharacteristics() => Describe(Members.Rows);

    public override ImmutableArray<OutcomeColumn> ReadCharacteristicsByOutcome()
    {
        var outcome = new FirstTable(Model).Variables[^1];
        if (outcome.Type != VariableType.Code || SmallestCell > 1)
            return [];

        var columns = new List<OutcomeColumn>();
        foreach (var (code, name) in outcome.Codes.Index())
        {
            var patients = Members.Rows.Where(row => row[^1] == code).ToList();
            if (patients.Count > 0)
                columns.Add(new OutcomeColumn($"{outcome.Name}: {name}", patients.Count, Describe(patients)));
        }

        return [.. columns];
    }

    public override ImmutableArray<HospitalRows> ReadCharacteristicsByHospital()
    {
        if (!Model.IsPooled || IsOfAddedCohorts)
            return [];

        var hospitals = Members.ListStrata();
        var columns = Enumerable.Range(0, new FirstTable(Model).Variables.Count);
        var shown = columns.Where(column => SmallestCell == 1 || hospitals.All(own => IsSafe(own.Rows, column))).ToList();
        ImmutableArray<CharacteristicRow> DescribeShown(TalliedPatients own) => [.. shown.SelectMany(column => Describe(own.Rows, column))];
        return [.. hospitals.Select(own => new HospitalRows(own.Site!.Value, own.Scored.Count, DescribeShown(own)))];
    }

    public override IEnumerable<TalliedFigures> ListHospitals() => Model.IsPooled && !IsOfAddedCohorts
        ? Members.Strata.Select(own => new LocalFigures(Model, LocalTally.TakeOne(Tally, Model, Group, own), Group).Read())
        : [];

    protected override TallyTotals ReadTotals() => Tally.AtHand[Group];

    protected override void ReadEstimates()
    {
        Patients = Members.Scored.Count;
        Hospitals = Members.ListStrata().Count;
        Overall = WithVarianceFactor(PatientMetric.Measure(Model.Task, Members.Scored));
        if (Overall is null)
            return;

        // A model that only tells pooled cohorts apart must gain nothing.
        if (Hospitals > 1)
        {
            ReadComparisons();
            return;
        }

        Within = new PartEstimate(Overall, Hospitals, Patients);
        if (Members.Clinical is { } clinical && PatientMetric.Compare(Model.Task, Members.Scored, clinical) is { } difference)
            OverClinical = Within with { Figure = WithVarianceFactor(difference)! };
    }

    private ImmutableArray<CharacteristicRow> Describe(IReadOnlyList<double[]> patients) =>
        [.. new FirstTable(Model).Variables.SelectMany((_, column) => Describe(patients, column))];

    private IEnumerable<CharacteristicRow> Describe(IReadOnlyList<double[]> patients, int column)
    {
        var known = patients.Select(row => row[column]).Where(double.IsFinite).Order().ToList();
        var counted = Count(new FirstTable(Model).Variables[column], known);

        // The mean of a number that nearly all patients share describes the others.
        var others = known.Count - known.CountBy(value => value).Select(same => same.Value).DefaultIfEmpty().Max();
        if (ShownCount.IsSmall(known.Count, SmallestCell) || ShownCount.IsSmall(others, SmallestCell))
            counted = counted with { Number = null, Quartiles = null };
        return CharacteristicRow.List(counted, patients.Count, SmallestCell);
    }

    /// <summary>A row that one hospital hides would follow from the others and the total. Outcomes have a rule of their own.</summary>
    private bool IsSafe(IReadOnlyList<double[]> patients, int column) => column < new FirstTable(Model).Variables.Count - 1
        && Describe(patients, column).All(row => row.Patients is { Value: not null } || row.Summary.Mean is not null);

    private static CountedVariable Count(Variable variable, List<double> sorted)
    {
        if (variable.Type == VariableType.Code)
            return new CountedVariable(variable, [.. variable.Codes.Select((_, code) => sorted.Count(value => value == code))]);
        if (sorted.Count == 0)
            return new CountedVariable(variable, [0]);

        var mean = sorted.Average();
        var variance = sorted.Sum(value => Math.Pow(value - mean, 2)) / Math.Max(1, sorted.Count - 1);
        var isWhole = sorted.TrueForAll(double.IsInteger);
        return new CountedVariable(variable, [sorted.Count])
        {
            Number = new NumberSummary(sorted.Count, mean, Math.Sqrt(variance), Margin: 0, isWhole, HasNegatives: sorted[0] < 0),
            Quartiles = [.. QuartileShares.Select(share => GetQuantile(sorted, share))],
        };
    }

    /// <summary>Interpolates between two neighbours, as R and spreadsheets do (type 7 of Hyndman and Fan 1996).</summary>
    private static double GetQuantile(List<double> sorted, double share)
    {
        var place = share * (sorted.Count - 1);
        var value = double.Lerp(sorted[(int)place], sorted[(int)Math.Ceiling(place)], place % 1);
        return double.IsInteger(value) ? value : FirstTable.Short(value);
    }
}
