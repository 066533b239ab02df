using Lamella.Pathology;
using Lamella.Protocols;

namespace Lamella.Testing;

/// <summary>One small study in every way in which a model can be trained and protected.</summary>
internal static class TrainingWays
{
    private const string Text = """
        study: small
        title: Ways of training
        seeds: [1, 2]
        sites: [{id: north}, {id: south}, {id: west}]
        dictionary:
          - {name: age, type: number, typical: 60, spread: 10, knownAt: diagnosis}
          - {name: grade, type: code, codes: [low, high], knownAt: diagnosis}
          - {name: relapse, type: code, codes: [no, yes], knownAt: later}
          - {name: days, type: number, typical: 500, spread: 300, knownAt: later}
          - {name: death, type: number, knownAt: later}
        task: {kind: binary, outcome: relapse, positive: yes}
        inputs: {clinical: [age, grade], standardise: declared}
        split: {kind: seeded, testShare: 0.3}
        reporting: {minimumCell: 5}

        """;

    private const string One = """
        model: {head: logistic}
        training: {rounds: 3, roundSteps: 2, batch: 16, optimiser: {kind: sgd, learningRate: 0.1}}
        strategies: [{kind: fedavg}]
        """;

    private const string Several = """
        models:
          - name: clinical
            reads: clinical
            model: {head: logistic}
            training: {rounds: 12, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
            strategy: {kind: lbfgs}
          - name: network
            fusion: late
            model: {head: attention, clinicalSpeed: 10}
            training: {rounds: 4, roundSteps: 2, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
            strategy: {kind: fedavg}
        primary: network
        """;

    private const string Regression = "strategies=[{kind: lbfgs}]", Exact = "secureAggregation={perturbation: off}",
        Private = "privacy={epsilon: 5}", Two = "sites=[{id: north}, {id: south}]",
        Sums = "inputs.standardise=federated", Bags = "inputs.bags={dimension: 8, standardise: noisy}";

    /// <summary>What an author must write into a draft.</summary>
    private static readonly string[] Written = ["title=Ways of training", "question=Who has a relapse?"];

    /// <summary>Gets the settings of each way. Those named "several" have two models, and those named "drafted" are drafts.</summary>
    public static ImmutableSortedDictionary<string, string[]> Settings { get; } = new Dictionary<string, string[]>
    {
        ["drafted"] = Written,
        ["drafted-private"] = [.. Written, Private],
        ["drafted-two"] = Written,
        ["steps"] = [],
        ["steps-kinds"] = ["strategies=[{kind: fedprox, mu: 0.9}, {kind: scaffold, weighting: uniform}, "
            + "{kind: fedadam, serverLearningRate: 0.1}, "
            + "{kind: fedadagrad, serverLearningRate: 0.1}, {kind: fedyogi, serverLearningRate: 0.2}, {kind: fedavgm, rounds: 2}]"],
        ["steps-stopped"] = ["training.earlyStopping={share: 0.2, patience: 2}"],
        ["exact"] = [Regression, Exact, Sums],
        ["exact-analysed-two"] = [Regression, Exact, Two, "analyses={thresholds: [0.5], adjustFor: [age, grade]}"],
        ["perturbed"] = [Regression, Sums],
        ["perturbed-folds"] = [Regression, "split={kind: cross-validation, folds: 3}"],
        ["perturbed-tallied"] = [Regression, "split={kind: cross-validation, folds: 3}", "analyses={thresholds: [0.5]}"],
        ["perturbed-two"] = [Regression, Two],
        ["perturbed-mixed"] = ["strategies=[{kind: lbfgs}, {kind: fedavg}]", "split.seed=7"],
        ["private"] = [Regression, Private],
        ["private-alone"] = [Regression, Private, "sites=[{id: north}]"],
        ["private-survival"] = [Regression, Private, "task={kind: survival, time: days, event: death}", "model.head=cox"],
        ["several"] = [Bags],
        ["several-private"] = [Bags, Private],
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Gets the protocol's text, to which a way's settings are applied.</summary>
    public static string TextOf(string way) => way switch
    {
        "drafted" or "drafted-private" => DraftedWays.WithSlides,
        "drafted-two" => DraftedWays.OfTwo,
        _ => Text + (way.StartsWith("several", StringComparison.Ordinal) ? Several : One),
    };

    public static StudyProtocol Of(string way, params string[] more)
    {
        var reading = ProtocolReader.Read(TextOf(way), [.. Settings[way], .. more]);
        return reading.Protocol ?? throw new InvalidOperationException($"{way}: {string.Join("; ", reading.Faults)}");
    }

    /// <summary>Writes a hospital's table, bags and map. The first feature of its tiles, and the age, predict a relapse.</summary>
    /// <param name="features">Features of a tile, which are far from standard normal.</param>
    public static SiteSource WriteHospital(string data, string site, int patients, int features = 8)
    {
        var (folder, random) = (Directory.CreateDirectory(Path.Combine(data, site)).FullName, new RandomStream(1, site, "ways", 0));
        var bags = Directory.CreateDirectory(Path.Combine(folder, "bags")).FullName;
        var contract = new FeatureContract
        {
            EncoderSha256 = "made-up",
            MicronsPerPixel = 1,
            TileSize = 100,
            Preprocessing = "none",
            Dimension = features,
        };
        List<string> rows = ["id,age,grade,relapse,days,death"];
        foreach (var id in Enumerable.Range(0, patients).Select(i => $"{site}{i:000}"))
        {
            double[] own = [.. Enumerable.Range(0, features + 1).Select(_ => random.NextGaussian())];
            var risk = own[0] + own[^1] + random.NextGaussian();
            rows.Add($"{id},{60 + (10 * own[^1]):0},{(random.NextInt(2) == 0 ? "low" : "high")},{(risk > 0 ? "yes" : "no")},"
                + $"{1 + (400 * Math.Exp(-risk / 2)):0},{random.NextInt(2)}");
            float[] tiles = [.. Enumerable.Range(0, 3 * features).Select(i => i % features)
                .Select(f => (float)((f % 5) + ((1 + (f % 3)) * (own[f] + (0.3 * random.NextGaussian())))))];
            BagFile.Write(Path.Combine(bags, id + ".h5"), new FeatureBag(id, 3, tiles, contract, [0, 0, 100, 0, 200, 0]));
        }

        var map = Path.Combine(folder, "map.yaml");
        File.WriteAllLines(Path.Combine(folder, "table.csv"), rows);
        File.WriteAllText(map, "tables: [{file: table.csv, patient: id}]\nbags: bags\n");
        return new SiteSource(MapReader.ReadOrThrow(map), map, folder);
    }

    /// <summary>Compares what is said about each way with a record, which has each distinct line once, followed by its ways.</summary>
    public static void CompareWithRecord(string file, Func<StudyProtocol, IEnumerable<string>> describe) => RecordedLines.Compare(file,
        Settings.Keys.SelectMany(way => describe(Of(way)).Distinct().Select(line => (Way: way, Line: line)))
            .GroupBy(s => s.Line, s => s.Way)
            .Select(ways => $"{ways.Key}  <- {(ways.Count() == Settings.Count ? "all" : string.Join(' ', ways))}"));
}
