namespace Lamella.Bench;

/// <summary>Drafts and simulates small studies with shuffled outcomes, in which any choice of a model would flatter the headline.</summary>
internal sealed class ShuffledBenchmark : IBenchmark
{
    private const ulong Studies = 100;

    /// <summary>Cross-validation is slightly biased below chance, so the range is not centred on 0.5.</summary>
    private const double MinMean = 0.46, MaxMean = 0.52;

    /// <summary>Between hospitals, the headline comes from totals over ranges of the scores.</summary>
    private const double MaxDifference = 0.01;

    public string Name => "shuffled";

    public string Summary => "whether the headline of studies with shuffled outcomes is the drafted primary model's, and at chance";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var studies = new List<Figures>();
        for (ulong number = 1; number <= Studies; number++)
        {
            var folder = Directory.CreateDirectory(Path.Combine(scratch, $"{number}")).FullName;
            studies.Add(Measure(number, folder));
            Console.WriteLine($"study {number}: {studies[^1]}");
            Directory.Delete(folder, recursive: true);
        }

        var others = studies.Count(study => !study.NamesDrafted || Math.Abs(study.Headline - study.OfDrafted) > MaxDifference);
        var mean = studies.Average(study => study.Headline);
        return
        [
            BenchmarkRow.AtMost($"{Name}/headlines of another model", others, "studies", 0),
            BenchmarkRow.Plain($"{Name}/headline", mean, "AUC") with { Met = mean is >= MinMean and <= MaxMean },
            BenchmarkRow.Plain($"{Name}/better of two", studies.Average(study => Math.Max(study.OfDrafted, study.OfRegression)), "AUC"),
        ];
    }

    private static Figures Measure(ulong number, string folder)
    {
        // These seeds give two classes. Every other study has one hospital.
        var consortium = new RandomConsortium(4 * number)
        {
            Sizes = number % 2 == 0 ? [100] : [40, 40, 40],
            HasBags = true,
            HasOddHospitals = false,
        };
        var options = consortium.Write(folder);
        ShuffleOutcomes(Path.Combine(folder, "patients.csv"), number);

        var draft = new DraftedStudy(Cli.Commands.All, Path.Combine(folder, "study.yaml"), folder);
        draft.Draft(options);
        var primary = ProtocolReader.ReadOrThrow(draft.File).Primary!;
        var results = Path.Combine(folder, "results");
        var run = draft.Run("simulate", draft.File, "--data", folder, "--out", results, "--parallel", "1",
            "--set", "baselines={local: false, ensemble: false, pooled: false}", "reporting.bootstrap=20");
        if (run.Exit != 0)
            throw new InvalidOperationException(run.Output);

        var findings = JsonElement.Parse(File.ReadAllText(Path.Combine(results, "findings.json")));
        var figures = findings.GetProperty("figures").EnumerateArray();
        var headline = figures.First(figure => figure.GetProperty("kind").GetString() == "overall");
        var namesDrafted = findings.GetProperty("model").GetString() == primary;
        return new Figures(namesDrafted, headline.GetProperty("value").GetDouble(), Recompute(primary), Recompute("regression"));

        double Recompute(string model)
        {
            var patients = TestedPatient.ReadAll(Path.Combine(results, StudyFiles.ByModelName, model), ArmNames.Federated);
            return PlainMetrics.Concordance([patients], isStratified: false)!.Value;
        }
    }

    /// <summary>The outcome is the table's last column.</summary>
    private static void ShuffleOutcomes(string table, ulong seed)
    {
        var lines = File.ReadAllLines(table);
        var rows = lines[1..].Select(line => line.Split(',')).ToList();
        var outcomes = rows.Select(cells => cells[^1]).ToArray();
        new RandomStream(seed, "shuffled", Purposes.Synthetic, 0).Shuffle(outcomes.AsSpan());
        var shuffled = rows.Zip(outcomes, (cells, outcome) => string.Join(',', [.. cells[..^1], outcome]));
        File.WriteAllLines(table, shuffled.Prepend(lines[0]));
    }

    /// <param name="OfDrafted">The AUC of the predictions of the model that the draft names.</param>
    private sealed record Figures(bool NamesDrafted, double Headline, double OfDrafted, double OfRegression);
}
