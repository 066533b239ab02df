using Lamella.Protocols;

namespace Lamella.Evidence.Tests;

/// <summary>Made-up updates of three hospitals, with fitted models, five folds, and the real totals with their noise.</summary>
public sealed class UpdateVerdictTests
{
    private const int Updates = 400, Folds = 5, Features = 10;

    private static readonly StudyProtocol Protocol = ProtocolReader.ParseOrThrow("""
        study: update
        title: An update
        updates: abcdefabcdef
        seeds: [1]
        sites: [{id: a}, {id: b}, {id: c}]
        dictionary:
          - {name: size, type: number, typical: 30, spread: 5, knownAt: diagnosis}
          - {name: event, type: code, codes: ["0", "1"], knownAt: later}
        task: {kind: binary, outcome: event, positive: '1'}
        inputs: {clinical: [size], standardise: declared}
        split: {kind: cross-validation, folds: 5}
        model: {head: logistic}
        training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
        strategies: [{kind: lbfgs}]
        secureAggregation: {attempts: 3}
        analyses: {version: 2, exact: true, earlierModel: L-BFGS}
        reporting: {minimumCell: 5}
        """, "the update");

    private static readonly TallyPlan Plan = Protocol.Plan.Methods[0].Tally!;

    /// <summary>With a fifth of the patients new, a fold's model has as many as the earlier one. Without signal, no model helps.</summary>
    [Theory]
    [InlineData(120, 30, 1.0)]
    [InlineData(600, 150, 1.0)]
    [InlineData(30, 30, 0.0)]
    [InlineData(30, 300, 0.0)]
    [InlineData(300, 300, 0.0)]
    public void Equally_good_models_are_rarely_called_better(int earlier, int added, double signal) =>
        Assert.InRange(MeasureBetter(earlier, added, signal), 0, 0.05);

    [Theory]
    [InlineData(30, 90, 0.05)]
    [InlineData(30, 300, 0.3)]
    [InlineData(30, 900, 0.7)]
    public void A_model_of_many_more_patients_is_found_better(int earlier, int added, double minPower) =>
        Assert.InRange(MeasureBetter(earlier, added, signal: 1), minPower, 1);

    [Fact]
    public void The_earlier_figure_is_called_approximate_because_it_has_noise()
    {
        var found = Answer(Take(MakeUp(60, 40, signal: 1, draw: 1), trained: 100, draw: 1));

        Assert.Contains($"reached AUC about {found.Earlier!.Mean:0.00} within", JsonSerializer.Serialize(found.Answer));
    }

    [Fact]
    public void Below_twenty_new_patients_the_totals_say_nothing_about_them()
    {
        var few = Take(MakeUp(60, 19, signal: 1, draw: 1), trained: 79, draw: 1);
        var others = Take(MakeUp(60, 19, signal: 0, draw: 2), trained: 79, draw: 1);

        Assert.Equal(few.Totals.SelectMany(total => total.Cells), others.Totals.SelectMany(total => total.Cells));
        Assert.StartsWith("No verdict: the study could test 19 new patients", Answer(few).Answer.Headline);
        Assert.NotNull(Answer(Take(MakeUp(60, 20, signal: 1, draw: 1), trained: 80, draw: 1)).Answer.Verdict);
    }

    [Theory]
    [InlineData(4, 40, false)]
    [InlineData(36, 40, false)]
    [InlineData(5, 10, true)]
    [InlineData(5, 5, true)]
    public void Subtracting_the_new_patients_from_all_leaves_no_small_group(int added, int all, bool isIncluded) =>
        Assert.Equal(isIncluded, UpdateComparison.CanInclude(Protocol, added, all));

    private static UpdateFindings Answer(StudyTally tally) => new UpdateAnswer(Protocol).Read(Plan.Update!.Read(tally));

    private static double MeasureBetter(int earlier, int added, double signal)
    {
        var tallies = Enumerable.Range(1, Updates).Select(draw => Take(MakeUp(earlier, added, signal, draw), earlier + added, draw));
        var found = tallies.Select(Answer).ToList();
        var share = found.Count(update => update.Answer.Verdict == VerdictKind.Better) / (double)Updates;
        var gain = found.Average(update => update.Difference?.Mean);
        TestContext.Current.TestOutputHelper!.WriteLine($"{earlier} + {added}, signal {signal}: gain {gain:0.000}, better {share:P1}");
        return share;
    }

    /// <summary>Gets each hospital's new patients. The first feature has the signal, in standard deviations.</summary>
    private static List<TalliedPatients> MakeUp(int earlier, int added, double signal, int draw)
    {
        var random = new RandomStream((ulong)draw, "update", Purposes.Permutation, step: 0);
        var patients = new List<Patient>();
        for (var i = 0; i < earlier + added; i++)
        {
            double[] values = [.. Enumerable.Range(0, Features).Select(_ => random.NextGaussian())];
            values[0] += signal * ((i % 2) - 0.5);
            patients.Add(new Patient(values, Outcome: i % 2, Fold: i % Folds, Hospital: i % 3));
        }

        var before = Fit(patients[..earlier]);
        var folds = Enumerable.Range(0, Folds).Select(fold => Fit(patients.FindAll(patient => patient.Fold != fold))).ToList();
        return [.. patients[earlier..].GroupBy(patient => patient.Hospital).Select(Score)];

        TalliedPatients Score(IEnumerable<Patient> own)
        {
            var scores = own.Select(patient => patient.Score(folds[patient.Fold]));
            var scored = new ScoredPatients([.. own.Select(patient => patient.Outcome)], [.. scores]);
            return new TalliedPatients(scored) { Earlier = [.. own.Select(patient => patient.Score(before))] };
        }
    }

    /// <summary>For independent features, the linear discriminant is the difference of the classes' means.</summary>
    private static double[] Fit(List<Patient> patients) =>
        [.. Enumerable.Range(0, Features).Select(j => patients.Average(patient => (patient.Outcome - 0.5) * patient.Values[j]))];

    private static StudyTally Take(List<TalliedPatients> hospitals, int trained, int draw)
    {
        var sites = Protocol.MainSites;
        var totals = ImmutableArray<TallyTotal>.Empty;
        foreach (var round in Plan.Update!.Declare().GroupBy(tally => tally.Round, tally => tally.Name))
        {
            var order = new AttemptOrder(draw, sites.Length, Dropped: [], KeepsState: false) { Tally = totals };
            var sums = new double[Plan.Format.Count];
            foreach (var (patients, site) in hospitals.Zip(sites))
            {
                var file = Plan.Sum(round.Key, patients, order, new Blur(site, site, draw, []), subject: "", PatientGroup.New);
                for (var cell = 0; cell < sums.Length; cell++)
                    sums[cell] += file[cell];
            }

            totals = totals.AddRange(Plan.Read(round.Key, sums).IntersectBy(round, total => total.Name));
        }

        return new StudyTally(totals, sites.Length, [.. sites.Select(site => new TalliedHospital(site, trained / 3))]);
    }

    private sealed record Patient(double[] Values, float Outcome, int Fold, int Hospital)
    {
        public float Score(double[] weights) => (float)NewtonStep.Dot(weights, Values);
    }
}
