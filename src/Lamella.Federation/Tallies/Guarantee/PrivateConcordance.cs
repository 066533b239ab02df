namespace Lamella.Federation;

/// <summary>
/// Tallies the AUC, the mean AUC over several classes, or Harrell's C-index. The rough figure is that of a small noisy table, and a
/// patient's influence is her residual against that table (<see cref="ReferenceTable"/>).
/// </summary>
internal sealed class PrivateConcordance(StudyProtocol model, bool isClinical) : PrivateFigure(isClinical)
{
    private const int Bins = 5;
    private const double CentrePart = 0.03, TablePart = 0.19, TimePart = 0.03;

    /// <summary>The most intervals of time. Within one, the table ignores that higher scores have earlier events.</summary>
    private const int MaxTimes = 6;

    /// <summary>Each further interval needs so many events, over the noise on their count.</summary>
    private const double EventsPerTime = 40;

    /// <summary>The median of exponential times, over their geometric mean.</summary>
    private const double MedianPerGeometricMean = 1.23;

    /// <summary>Scores count for their centre up to this size.</summary>
    private const double MaxScore = 3;

    /// <summary>The second-order errors of the table's noise, as a share of the influences' noise, and those of its wide bins.</summary>
    private const double TableError = 0.35, BinError = 0.003;

    private readonly int outputs = model.Task.Outputs;
    private readonly TiedTimes? ties = TiedTimes.Of(model);

    /// <summary>Null unless the study measures the size of its times.</summary>
    private TypicalSize? FollowUp => model is { Task: SurvivalTask, Analyses.MeasureScale: true }
        ? field ??= new TypicalSize(Name("follow-up"), Words, (patient, _) => MedianPerGeometricMean * ScaleTime(patient))
        : null;

    /// <summary>It is measured in made-up studies. In a mean over more than two classes, each patient weighs less.</summary>
    public override double UsualInfluence => 1.7 / Math.Max(2, outputs);

    private int TableCells => (FollowUp is null ? MinTimes : MaxTimes) * 2 * Bins;

    private int MinTimes => model.Task is SurvivalTask ? 2 : 1;

    public override IEnumerable<ReportSum> Declare(double share)
    {
        yield return new ReportSum(CentreName, Round: 0, outputs, CentrePart * share, Words)
        {
            Open = _ => patient => Vectors.Multiply(ScoresOf(patient), 1 / MaxScore),
        };

        var timePart = FollowUp is null ? 0 : TimePart;
        if (FollowUp is not null)
            yield return FollowUp.Declare(round: 0, timePart * share);

        // A patient has 1 in the table of each output, so the sum shortens her vector by √outputs.
        yield return new ReportSum(RoughName, Round: 1, outputs * TableCells, TablePart * share, Words)
        {
            Open = totals => patient =>
                [.. Place(patient, totals).SelectMany(point => Vectors.Indicate(TableCells, PairTable.IndexOf(point, Bins)))],
        };
        yield return new ReportSum(InfluenceName, Round: 2, Cells: 1, (1 - CentrePart - TablePart - timePart) * share, Words)
        {
            Open = totals =>
            {
                var references = ReadReferences(totals);
                var bound = GetMaxInfluence(references);
                var tied = ReadTies(totals);
                return patient =>
                {
                    var withHer = ties is null ? default : tied.GetValueOrDefault(ties.CellOf(patient.Time));
                    var points = Place(patient, totals).Select(point => point with { Tied = withHer });
                    return [references.Zip(points, GetInfluence).Average() / bound];
                };
            },
        };
    }

    public override Estimate Forecast(double[] outcomes, double noise)
    {
        const double UsualFigure = 0.75;
        var patients = outcomes.Sum();
        var sizes = Enumerable.Range(0, outputs).Select(output => outcomes[ClassOf(output)]).Select(with => (with, patients - with));

        // An event is also compared with the half of the other events that come later.
        if (model.Task is SurvivalTask)
            sizes = [(outcomes[1], outcomes[0] + (outcomes[1] / 2))];
        return new Estimate(UsualFigure, SamplingVariance: 0, noise * noise) { ClassSizes = [.. sizes] };
    }

    public override Estimate Read(TallyTotals totals, Func<string, double> getNoise, double relativeCountNoise)
    {
        var references = ReadReferences(totals);
        var bound = GetMaxInfluence(references);
        var step = bound * totals[InfluenceName][0];
        var value = references.Average(reference => reference.Concordance) + step;

        // The influences are divided by a noisy number of pairs, which changes the step in proportion.
        var noise = bound * getNoise(InfluenceName);
        double[] errors = [noise, TableError * noise, step * relativeCountNoise, BinError];

        // The interval takes the sampling variance from the sizes of the classes (Hanley and McNeil 1982).
        return new Estimate(Math.Clamp(value, 0, 1), SamplingVariance: 0, NoiseVariance: Vectors.Dot(errors, errors))
        {
            ClassSizes = [.. references.Select(reference => reference.Table.GetClassSizes())],

            // That variance treats the AUCs of K classes as independent, but only K - 1 can be: each patient has exactly one class.
            VarianceFactor = outputs == 1 ? 1 : outputs / (outputs - 1.0),
        };
    }

    private static double GetInfluence(ReferenceTable reference, PairPoint patient) =>
        reference.GetResidual(reference.Table.CountPairsWith(patient)) * reference.MaxInfluence / reference.MaxResidual;

    /// <summary>Finds the amount by which all counts must fall, though not below 0, to have a known total.</summary>
    private static double FindExcess(IEnumerable<double> counts, double total)
    {
        var largestFirst = counts.OrderDescending().ToList();
        return Enumerable.Range(1, largestFirst.Count).Max(kept => (largestFirst.Take(kept).Sum() - total) / kept);
    }

    private int ClassOf(int output) => outputs == 1 ? 1 : output;

    private Dictionary<int, TiedPatientCounts> ReadTies(TallyTotals totals) => ties is null ? [] : TiedTimes.Read(totals);

    private double ScaleTime(ReportPatient patient) => patient.Time / TallyPlan.ScaleOf(model).Typical!.Value;

    /// <summary>More intervals lower the bias, and spread the patients over more noisy cells.</summary>
    private int CountTimes(TallyTotals totals)
    {
        if (FollowUp is null)
            return MinTimes;
        var events = PrivateTally.ReadOutcomes(totals)[1];
        return Math.Clamp((int)(events / EventsPerTime) + 1, MinTimes, MaxTimes);
    }

    private IEnumerable<PairPoint> Place(ReportPatient patient, TallyTotals totals)
    {
        // The intervals would be equally full if the times were exponential, with the typical follow-up as their median.
        var times = CountTimes(totals);
        var time = times == 1 ? 0.5 : times * (1 - Math.Pow(2, -ScaleTime(patient) / (FollowUp?.Read(totals) ?? 1)));
        foreach (var (output, score) in ScoresOf(patient).Index())
        {
            var scale = new BinScale(MaxScore * totals[CentreName][output] / CountPatients(totals), Deviation: 1, Bins);
            yield return new PairPoint(Math.Clamp(time, 0, Math.BitDecrement(times)), patient.Outcome == ClassOf(output),
                scale.PlaceOf(score));
        }
    }

    private List<ReferenceTable> ReadReferences(TallyTotals totals)
    {
        var outcomes = PrivateTally.ReadOutcomes(totals);
        var times = CountTimes(totals);
        var references = new List<ReferenceTable>();
        foreach (var (output, counts) in totals[RoughName].Chunk(TableCells).Index())
        {
            var cells = new PairTable(Vectors.Multiply(counts.AsSpan(0, times * 2 * Bins), Math.Sqrt(outputs)), times, Bins).Cells.ToList();
            var byOutcome = cells.ToLookup(cell => cell.Middle.IsEvent, cell => cell.Count);
            var events = outcomes[ClassOf(output)];
            var ofEvents = FindExcess(byOutcome[true], events);
            var ofOthers = FindExcess(byOutcome[false], outcomes.Sum() - events);
            var fitted = cells.Select(cell => Math.Max(0, cell.Count - (cell.Middle.IsEvent ? ofEvents : ofOthers)));
            references.Add(new ReferenceTable(new PairTable([.. fitted], times, Bins).WithTies(ReadTies(totals).Values)));
        }

        return references;
    }

    /// <summary>Gets the influence of a patient whom every output ranks as badly as possible, or as well.</summary>
    private double GetMaxInfluence(List<ReferenceTable> references)
    {
        double GetExtreme(int ownClass, bool isRight) => references.Index().Average(entry =>
        {
            var isEvent = ownClass == ClassOf(entry.Index);
            // The earliest event and the longest survivor are in the most pairs.
            var margin = FollowUp is null ? 0.5 : 0;
            var time = isEvent ? margin : entry.Item.Table.Times - margin;
            var score = isEvent == isRight ? Bins : 0;
            return GetInfluence(entry.Item, new PairPoint(time, isEvent, score));
        });

        return Enumerable.Range(0, Math.Max(2, outputs))
            .Max(own => Math.Max(GetExtreme(own, isRight: true), -GetExtreme(own, isRight: false)));
    }
}
