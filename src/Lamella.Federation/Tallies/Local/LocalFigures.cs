namespace Lamella.Federation;

/// <summary>The figures of patients who are on this computer. They follow from each patient's prediction, and none is withheld.</summary>
internal sealed class LocalFigures(StudyProtocol model, StudyTally tally, PatientGroup group) : TalliedFigures(model, tally, group)
{
    private static readonly double[] QuartileShares = [0.25, 0.5, 0.75];

    public override bool HasOnlySize => Patients == 0;

    public override ExactObjection? Objection => null;

    public override int UnhiddenPatients => 0;

    private TalliedPatients Members => Totals.Patients!;

    public override bool HasEnoughForCurves() => Overall is not null;

    public override ImmutableArray<CharacteristicRow> ReadExactCharacteristics() => Describe(Members.Rows);

    public override ImmutableArray<OutcomeColumn> ReadCharacteristicsByOutcome()
    {
        var outcome = new FirstTable(Model).Variables[^1];
        if (outcome.Type != VariableType.Code)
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

    private ImmutableArray<CharacteristicRow> Describe(IReadOnlyList<double[]> patients)
    {
        var rows = new List<CharacteristicRow>();
        foreach (var (column, variable) in new FirstTable(Model).Variables.Index())
        {
            var known = patients.Select(row => row[column]).Where(double.IsFinite).Order().ToList();
            rows.AddRange(CharacteristicRow.List(Count(variable, known), patients.Count, smallestCell: 1));
        }

        return [.. rows];
    }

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
